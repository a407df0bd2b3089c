package dev.garrison.experiments.partitions;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.Seed;
import dev.garrison.experiments.NumberedDataset;
import dev.garrison.experiments.Partition;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class PytorchIidTest extends PartitionContract {
  @Override
  Partition partition() {
    return new PytorchIid(0, OptionalInt.empty());
  }

  @Override
  boolean ignoresTheSeed() {
    return true;
  }

  private static int[][] shards(int workers) {
    return new PytorchIid(0, OptionalInt.of(3))
        .assign(NumberedDataset.cyclic(10, 2), workers, new Seed(1));
  }

  /** PyTorch's order is 4, 1, 7, 5, 3, 9, 0, 8, 6, 2. */
  @Test
  void theWorkersGetTheFirstShards() {
    assertArrayEquals(new int[][] {{4, 5, 0, 2}, {1, 3, 8}}, shards(2));
  }

  @Test
  void fewerReplicasThanWorkersAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> shards(4));
  }
}
