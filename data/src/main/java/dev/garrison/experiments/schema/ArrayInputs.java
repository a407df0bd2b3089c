package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;

/**
 * Arrays of any shape.
 *
 * @param shape of one example
 * @param channels the scaling of each position along the last axis; empty if the arrays reach the
 *     model as they are
 */
public record ArrayInputs(ImmutableList<Integer> shape, ImmutableList<Scaling> channels)
    implements Inputs {
  /** Checks the dimensions. */
  public ArrayInputs {
    Checks.shape(shape);
    if (!channels.isEmpty() && channels.size() != shape.getLast()) {
      throw new IllegalArgumentException(
          "channels: expected %d, got %d".formatted(shape.getLast(), channels.size()));
    }
  }

  /** Arrays that reach the model as they are. */
  public ArrayInputs(ImmutableList<Integer> shape) {
    this(shape, ImmutableList.of());
  }

  /** Returns the scaling of a value, by its index in a flat example. */
  public Scaling scalingAt(int index) {
    return channels.isEmpty() ? Scaling.NONE : channels.get(index % channels.size());
  }
}
