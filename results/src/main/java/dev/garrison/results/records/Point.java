package dev.garrison.results.records;

/**
 * A point of a curve.
 *
 * @param step updates made so far
 * @param value the value at that step; not drawn if not finite
 */
public record Point(long step, double value) {}
