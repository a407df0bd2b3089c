package dev.garrison.experiments.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.Seed;
import dev.garrison.experiments.NumberedDataset;
import dev.garrison.experiments.Partition;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PytorchHalvesTest extends PartitionContract {
  @Override
  Partition partition() {
    return new PytorchHalves(0);
  }

  @Override
  boolean ignoresTheSeed() {
    return true;
  }

  @Override
  boolean mayLeaveExamplesOver() {
    return true;
  }

  private static int[][] shards(int workers) {
    return new PytorchHalves(0).assign(NumberedDataset.cyclic(30, 3), workers, new Seed(1));
  }

  @Test
  void theSmallerHalfSetsTheSizeOfAllShards() {
    int[][] shards = shards(4);
    for (int worker = 0; worker < 4; worker++) {
      assertEquals(5, shards[worker].length);
      assertEquals(
          worker < 2 ? 5 : 0, IntStream.of(shards[worker]).filter(i -> i % 3 == 0).count());
    }
  }

  @Test
  void aHalfWithFewerExamplesThanWorkersIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> shards(22));
  }
}
