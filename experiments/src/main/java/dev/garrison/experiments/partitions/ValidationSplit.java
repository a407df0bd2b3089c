package dev.garrison.experiments.partitions;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.internal.YieldsName;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * Holds a share of the examples out for validation, and gives the rest to another partition. Unlike
 * with {@link Holdout}, the validation examples do not depend on the workers. They are stratified
 * by the target, and training keeps an example of every class. Immutable, any thread.
 */
@Plugin(
    name = "validation-split",
    summary =
        "a stratified share for validation, and another partition of the rest; see --validation-share")
@YieldsName
public final class ValidationSplit implements Partition {
  private final double share;
  private final Partition inner;

  /** Holds out at least one example, however small the share. */
  public ValidationSplit(
      @Arg(
              name = "share",
              value = "0.1",
              min = 0,
              max = 0.5,
              help = "share of the examples that no worker gets")
          double share,
      @Arg(name = "of", value = "iid", help = "the underlying partition") PluginSpec of,
      PluginRegistry registry) {
    this.share = share;
    this.inner = Partition.create(registry, of);
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    int[] kept = stratified(data, seed.derive("validation"));
    if (kept.length == data.size()) {
      throw new IllegalArgumentException(
          "validation-split: none of the %d training examples can be spared; add examples, or give --validation-share 0"
              .formatted(data.size()));
    }
    return Arrays.stream(inner.assign(data.subset(kept), workers, seed))
        .map(shard -> IntStream.of(shard).map(index -> kept[index]).toArray())
        .toArray(int[][]::new);
  }

  /** The training examples, ascending. The others lie at even distances in the order of targets. */
  private int[] stratified(Dataset data, Seed seed) {
    int[] order =
        IntStream.of(Shards.shuffled(data, seed.random()))
            .boxed()
            .sorted(Comparator.comparingDouble(data::target))
            .mapToInt(index -> index)
            .toArray();
    boolean classes = data.shape().isClassification();
    int[] spare =
        IntStream.range(1, order.length)
            .filter(k -> !classes || data.target(order[k]) == data.target(order[k - 1]))
            .map(k -> order[k])
            .toArray();
    long count = Math.min(spare.length, Math.max(1, Math.round(share * data.size())));
    double offset = seed.derive("offset").random().nextDouble();
    BitSet kept = new BitSet();
    kept.set(0, data.size());
    for (int k = 0; k < count; k++) {
      kept.clear(spare[(int) ((k + offset) * spare.length / count)]);
    }
    return kept.stream().toArray();
  }

  @Override
  public BatchOrder order() {
    return inner.order();
  }

  @Override
  public boolean holdsOut() {
    return true;
  }
}
