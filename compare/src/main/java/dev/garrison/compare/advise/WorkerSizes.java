package dev.garrison.compare.advise;

import com.google.common.collect.Iterables;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * How many examples the workers have.
 *
 * @param sizes in descending order
 */
record WorkerSizes(List<Integer> sizes) {
  /** Below this ratio of the greatest size to the least, weights hardly change a rule. */
  private static final double UNEQUAL = 1.25;

  static WorkerSizes of(Experiment experiment, RunConfig config) {
    int[][] shards;
    try {
      shards =
          experiment
              .partition()
              .assign(
                  experiment.train(),
                  config.population().workers(),
                  config.numerics().seed().derive("partition"));
    } catch (IllegalArgumentException e) {
      throw Flags.EXPERIMENT.refusal(e.getMessage()).because(e);
    }
    return new WorkerSizes(
        Stream.of(shards)
            .map(shard -> ShardedDataset.examples(experiment.train(), shard))
            .sorted(Comparator.reverseOrder())
            .toList());
  }

  boolean areUnequal() {
    return sizes.get(0) > UNEQUAL * Iterables.getLast(sizes);
  }

  /**
   * The greatest size that serves as a cap on the weights. Rules need any f workers to hold less
   * than half of the weight even when f others are silent, and the least size always gives equal
   * weights.
   */
  int cap(int f) {
    for (int cap : sizes) {
      long[] present =
          Stream.concat(sizes.stream().limit(f), sizes.stream().skip(2L * f))
              .mapToLong(size -> Math.min(size, cap))
              .toArray();
      if (2 * LongStream.of(present).limit(f).sum() < LongStream.of(present).sum()) {
        return cap;
      }
    }
    return Iterables.getLast(sizes);
  }
}
