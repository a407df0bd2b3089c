package dev.garrison.experiments.partitions;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.NumberedDataset;
import dev.garrison.experiments.Partition;
import java.util.List;
import org.junit.jupiter.api.Test;

class HoldoutTest {
  @Test
  void everyWorkerLosesItsShareAndKeepsItsClasses() {
    Dataset data = NumberedDataset.cyclic(100, 2);
    try (PluginRegistry registry = PluginRegistry.load(List.of(Partition.KIND), List.of())) {
      int[][] shards =
          Partition.create(registry, PluginSpec.parse("holdout,share:0.2,of:sorted"))
              .assign(data, 2, new Seed(1));
      assertArrayEquals(new int[] {40, 0}, PartitionContract.histogram(data, shards[0]));
      assertArrayEquals(new int[] {0, 40}, PartitionContract.histogram(data, shards[1]));
    }
  }
}
