package dev.garrison.tools.translated;

/**
 * A data set that another program names.
 *
 * @param experiment its name here
 * @param examples for training
 */
public record NamedData(String experiment, int examples) {}
