package dev.garrison.experiments.partitions;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.TorchRandom;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The shards and batches of PyTorch's {@code DistributedSampler} in its first epoch. Unlike that
 * sampler, it repeats no examples to make the shards equal. The run's seed plays no part.
 * Immutable, any thread.
 */
@Plugin(
    name = "pytorch-iid",
    summary = "the first epoch of PyTorch's DistributedSampler, again and again")
public final class PytorchIid implements Partition {
  private final int torchSeed;
  private final OptionalInt replicas;

  /**
   * @param torchSeed the sampler's seed
   * @param replicas number of shards, of which the workers get the first; empty for one each
   */
  public PytorchIid(
      @Arg(name = "seed", value = "0", min = 0, help = "PyTorch's seed; the run's plays no part")
          int torchSeed,
      @Arg(
              name = "replicas",
              min = 1,
              help = "number of shards; unset: one for each worker that computes")
          OptionalInt replicas) {
    this.torchSeed = torchSeed;
    this.replicas = replicas;
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    Shards.check("pytorch-iid", data, workers);
    int hands = replicas.orElse(workers);
    if (hands < workers || hands > data.size()) {
      throw new IllegalArgumentException(
          "pytorch-iid: replicas: expected %d to %d, the numbers of workers and examples, got %d"
              .formatted(workers, data.size(), hands));
    }
    int[] all = new TorchRandom(torchSeed).shuffled(IntStream.range(0, data.size()).toArray());
    return IntStream.range(0, workers)
        .mapToObj(worker -> Shards.dealt(all, hands, worker))
        .toArray(int[][]::new);
  }

  @Override
  public BatchOrder order() {
    return BatchOrder.GIVEN;
  }
}
