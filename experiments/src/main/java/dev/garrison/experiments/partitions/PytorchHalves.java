package dev.garrison.experiments.partitions;

import com.google.common.primitives.Ints;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.TorchRandom;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The very batches of the published dumbbell of clipped gossip. The first half of the workers has
 * the lower half of the classes, and the other workers have the rest. All shards have the same
 * size, so some examples stay unused. A single worker gets all. The run's seed plays no part.
 * Immutable, any thread.
 */
@Plugin(
    name = "pytorch-halves",
    summary = "half of the classes for each half of the workers, shuffled as in a published run",
    paper =
        "He, Karimireddy, Jaggi 2022, Byzantine-Robust Decentralized Learning via ClippedGossip")
public final class PytorchHalves implements Partition {
  private final int torchSeed;

  /**
   * @param torchSeed of all shuffles
   */
  public PytorchHalves(
      @Arg(name = "seed", value = "0", min = 0, help = "PyTorch's seed; the run's plays no part")
          int torchSeed) {
    this.torchSeed = torchSeed;
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    Shards.check("pytorch-halves", data, workers);
    Shards.checkClasses("pytorch-halves", data);
    int[][] members = Shards.byClass(data);
    TorchRandom random = new TorchRandom(torchSeed);
    int middle = members.length / 2;
    int[] lower = random.shuffled(Ints.concat(Arrays.copyOf(members, middle)));
    int[] upper = random.shuffled(Ints.concat(Arrays.copyOfRange(members, middle, members.length)));
    if (workers == 1) {
      return new int[][] {random.shuffled(Ints.concat(lower, upper))};
    }
    int hands = (workers + 1) / 2;
    int size = Math.min(lower.length, upper.length) / hands;
    if (size == 0) {
      throw new IllegalArgumentException(
          "pytorch-halves: the halves have %d and %d examples for %d workers each; take fewer workers"
              .formatted(lower.length, upper.length, hands));
    }
    return IntStream.range(0, workers)
        .mapToObj(worker -> Shards.dealt(worker < hands ? lower : upper, hands, worker % hands))
        .map(shard -> new TorchRandom(torchSeed).shuffled(Arrays.copyOf(shard, size)))
        .toArray(int[][]::new);
  }

  @Override
  public BatchOrder order() {
    return BatchOrder.GIVEN;
  }
}
