package dev.garrison.experiments.sites;

import com.google.common.primitives.Floats;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.experiments.SoftBalance;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** How many examples of each class one worker has. Immutable. */
public final class ClassCounts {
  /** Spread over the classes, so that an absent one has a finite logarithm. */
  private static final double SMOOTHING = 1e-3;

  private final int[] counts;

  /** Counts the examples with these indices, which have one class each. */
  public ClassCounts(Dataset data, IntStream indices) {
    Optional<ShardedDataset> sharded = ShardedDataset.of(data);
    if (sharded.isPresent()) {
      counts = sharded.get().classSizes(indices);
      return;
    }
    counts = new int[data.shape().classes()];
    indices.forEach(index -> counts[(int) data.target(index)]++);
  }

  /** Counts all examples. */
  public static ClassCounts of(Dataset data) {
    return new ClassCounts(
        data,
        IntStream.range(
            0, ShardedDataset.of(data).map(ShardedDataset::shards).orElse(data.size())));
  }

  /**
   * Returns the logit offsets: the logarithm of each class's share of the worker's batches, which
   * has a floor under soft balancing.
   */
  public float[] logShares(BatchOrder order) {
    if (order == BatchOrder.SOFTLY_BALANCED) {
      return Floats.toArray(
          DoubleStream.of(SoftBalance.offsetShares(counts)).map(StrictMath::log).boxed().toList());
    }
    int[] drawn =
        order == BatchOrder.BALANCED ? IntStream.of(counts).map(Integer::signum).toArray() : counts;
    double total = IntStream.of(drawn).sum();
    float[] logs = new float[drawn.length];
    for (int k = 0; k < logs.length; k++) {
      logs[k] = (float) StrictMath.log(drawn[k] / total + SMOOTHING / logs.length);
    }
    return logs;
  }

  /** Returns the number of examples of each class. */
  public int[] toArray() {
    return counts.clone();
  }

  /** The size of a balanced batch, less the repetitions that its small classes force. */
  public int distinctInBalancedBatch(int size, BatchOrder order) {
    if (order == BatchOrder.SOFTLY_BALANCED) {
      int[] turns = SoftBalance.turns(counts, counts.length);
      double rounds = (double) size / IntStream.of(turns).sum();
      int repeated =
          IntStream.range(0, counts.length)
              .map(k -> Math.max(0, (int) Math.ceil(rounds * turns[k]) - counts[k]))
              .sum();
      return Math.max(1, size - repeated);
    }
    int[] present = IntStream.of(counts).filter(count -> count > 0).sorted().toArray();
    // At worst, the smallest classes get the slots that remain
    return IntStream.range(0, present.length)
        .map(k -> Math.min(present[k], size / present.length + (k < size % present.length ? 1 : 0)))
        .sum();
  }
}
