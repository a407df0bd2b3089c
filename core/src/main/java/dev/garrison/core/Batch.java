package dev.garrison.core;

import java.util.function.Supplier;

/**
 * Examples on their way to a gradient, in arrays that are reused from step to step.
 *
 * <p>Inputs are row-major, {@code size * features} values; targets are class numbers or real
 * values, mostly one per example. One thread at a time.
 */
public final class Batch {
  private final DataShape shape;
  private final int size;
  private final float[] inputs;
  private final float[] targets;

  /**
   * @param shape of each example
   * @param size number of examples, at least 1
   * @throws UserException if they are more than an array holds
   */
  public Batch(DataShape shape, int size) {
    if (size < 1) {
      throw new IllegalArgumentException("size: expected at least 1, got " + size);
    }
    this.shape = shape;
    this.size = size;
    Supplier<String> tooLarge =
        () -> "a batch of %d examples is too large; take a smaller one".formatted(size);
    this.inputs = new float[ArrayLength.of(tooLarge, size, shape.features())];
    this.targets = new float[ArrayLength.of(tooLarge, size, shape.targets())];
  }

  /** Shape of each example. */
  public DataShape shape() {
    return shape;
  }

  /** Number of examples. */
  public int size() {
    return size;
  }

  /** The inputs themselves, not a copy. */
  public float[] inputs() {
    return inputs;
  }

  /** The targets themselves, not a copy. */
  public float[] targets() {
    return targets;
  }
}
