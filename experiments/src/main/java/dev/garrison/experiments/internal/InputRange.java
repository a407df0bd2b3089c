package dev.garrison.experiments.internal;

import dev.garrison.core.internal.Internal;

/** The values that one input takes in the training examples, as the model sees them. */
@Internal
public record InputRange(double min, double max, double mean, double deviation) {}
