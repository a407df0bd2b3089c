package dev.garrison.experiments.formats;

import dev.garrison.core.Arg;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.nio.file.Path;
import java.util.OptionalDouble;

/**
 * How data without a test part are split.
 *
 * @param share of the examples that is held out
 * @param dataSeed decides which examples those are
 */
public record TestShare(
    @Arg(
            name = "test-share",
            min = 0.01,
            max = 0.99,
            help = "share held out for testing, if the data have no test part; unset: 0.2")
        OptionalDouble share,
    @Arg(
            name = "data-seed",
            value = "1",
            help = "seed of the test split, independent of the run's seed")
        long dataSeed) {
  /** Every argument's default. */
  public static final TestShare DEFAULTS = new TestShare(OptionalDouble.empty(), 1);

  /** The share that applies. */
  public double value() {
    return share.orElse(0.2);
  }

  /** The seed of the split. */
  public Seed seed() {
    return new Seed(dataSeed).derive("test examples");
  }

  /** Refuses these arguments for data that have a test part, where they would not act. */
  public void refuseFor(Path data) {
    if (!equals(DEFAULTS)) {
      throw new UserException(
          data + ": has its own test examples; leave test-share and data-seed out");
    }
  }
}
