package dev.garrison.experiments.datasets;

import dev.garrison.experiments.Dataset;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Training and test examples of the same shape. Immutable.
 *
 * @param train at least one example
 * @param test at least one example
 * @param place file or folder that they are read from; empty if they are made on the spot
 */
public record Split(Dataset train, Dataset test, Optional<Path> place) {
  /** Checks that both sides look alike. */
  public Split {
    if (!train.shape().equals(test.shape())) {
      throw new IllegalArgumentException(
          "test: expected the shape of train, " + train.shape() + ", got " + test.shape());
    }
  }

  /** The same examples, read from a place. */
  Split from(Path where) {
    return new Split(train, test, Optional.of(where));
  }

  /** Examples that are made on the spot. */
  public Split(Dataset train, Dataset test) {
    this(train, test, Optional.empty());
  }
}
