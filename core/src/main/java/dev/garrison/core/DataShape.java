package dev.garrison.core;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;

/**
 * What one example looks like.
 *
 * @param input dimensions of the input, images as [height, width, channels]
 * @param classes number of classes, 0 for a regression on real values
 * @param targets number of targets: 1, or more for a model that answers at every position, pixel or
 *     label
 */
public record DataShape(ImmutableList<Integer> input, int classes, int targets) {
  /** With one target. */
  public DataShape(ImmutableList<Integer> input, int classes) {
    this(input, classes, 1);
  }

  /** Checks that dimensions are positive and that there is not just one class. */
  public DataShape {
    if (input.isEmpty() || input.stream().anyMatch(size -> size < 1)) {
      throw new IllegalArgumentException("input: expected positive dimensions, got " + input);
    }
    checkArgument(
        classes >= 0 && classes != 1, "classes: expected 0 or at least 2, got %s", classes);
    checkArgument(targets >= 1, "targets: expected at least 1, got %s", targets);
  }

  /**
   * Number of input values per example.
   *
   * @throws UserException if they are more than an array holds
   */
  public int features() {
    // Every example that is read asks for this, so only a failure pays for a stream
    double product = 1;
    for (int k = 0; k < input.size(); k++) {
      product *= input.get(k);
    }
    if (product <= ArrayLength.MOST) {
      return (int) product;
    }
    return ArrayLength.of(
        () -> "examples of shape %s are too large; take smaller ones".formatted(input),
        input.stream().mapToLong(Integer::longValue).toArray());
  }

  /** Whether targets are class numbers (0 … classes − 1) rather than real values. */
  public boolean isClassification() {
    return classes > 0;
  }
}
