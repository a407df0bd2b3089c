package dev.garrison.experiments.formats;

/** The values that one input takes in the training examples, as the model sees them. */
public record InputRange(double min, double max, double mean, double deviation) {}
