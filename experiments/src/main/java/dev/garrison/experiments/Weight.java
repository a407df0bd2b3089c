package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.ArrayLength;

/**
 * One weight tensor of a model: a stretch of the flat parameter vector.
 *
 * @param name unique in its model, {@code dense1/kernel}
 * @param shape dimensions, row-major
 * @param initializer how it starts
 */
public record Weight(String name, ImmutableList<Integer> shape, Initializer initializer) {
  /**
   * Number of parameters.
   *
   * @throws dev.garrison.core.UserException if they are more than an array holds
   */
  public int size() {
    return ArrayLength.of(
        () -> "model: %s of shape %s is too large; take a smaller model".formatted(name, shape),
        shape.stream().mapToLong(Integer::longValue).toArray());
  }
}
