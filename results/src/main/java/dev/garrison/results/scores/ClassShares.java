package dev.garrison.results.scores;

import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ShardedDataset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How examples divide among classes. Immutable. */
public final class ClassShares {
  /** Data are imbalanced if one class has more than this many times the examples of another. */
  private static final int IMBALANCE = 2;

  private final long[] counts;
  private final long total;

  ClassShares(long[] counts) {
    this.counts = counts.clone();
    this.total = Arrays.stream(counts).sum();
  }

  /**
   * Reads all targets. Counts nothing for a regression, a text, or examples that only sites have.
   */
  public static ClassShares of(Dataset data) {
    return of(List.of(data));
  }

  static ClassShares of(List<Dataset> sets) {
    long[] counts = new long[sets.get(0).shape().classes()];
    for (Dataset data : sets) {
      Optional<ShardedDataset> sharded = ShardedDataset.of(data);
      if (sharded.isPresent()) {
        long[] sizes = sharded.get().cappedClassSizes();
        Arrays.setAll(counts, k -> counts[k] + sizes[k]);
      } else if (Metric.BALANCED_ACCURACY.fits(data.shape())
          && data.access() != ExampleAccess.ABSENT) {
        for (int i = 0; i < data.size(); i++) {
          counts[(int) data.target(i)]++;
        }
      }
    }
    return new ClassShares(counts);
  }

  /** Of the training examples; of the server's own if only sites have those. */
  static ClassShares known(Experiment experiment) {
    return of(
        experiment.train().access() == ExampleAccess.ABSENT
            ? experiment.test()
            : experiment.train());
  }

  /** The share of class k, from 0 to 1. */
  public double share(int k) {
    return total == 0 ? 0 : (double) counts[k] / total;
  }

  /** The first of the rarest classes that occur; empty if nothing was counted. */
  public Optional<Integer> rarest() {
    return present().min(Comparator.comparingLong(k -> counts[k]));
  }

  /** The first of the commonest classes; empty if nothing was counted. */
  public Optional<Integer> commonest() {
    return present().min(Comparator.comparingLong(k -> -counts[k]));
  }

  /** Whether one class has more than twice the examples of another that occurs. */
  public boolean isImbalanced() {
    return total > 0
        && counts[commonest().orElseThrow()] > IMBALANCE * counts[rarest().orElseThrow()];
  }

  /** The positive one of two classes: the second, unless the first is the rare one. */
  int positive() {
    return isImbalanced() ? rarest().orElseThrow() : 1;
  }

  private Stream<Integer> present() {
    return IntStream.range(0, counts.length).filter(k -> counts[k] > 0).boxed();
  }
}
