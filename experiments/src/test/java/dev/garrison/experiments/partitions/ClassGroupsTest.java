package dev.garrison.experiments.partitions;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.NumberedDataset;
import dev.garrison.experiments.Partition;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ClassGroupsTest extends PartitionContract {
  @Override
  Partition partition() {
    return new ClassGroups(2, OptionalInt.empty());
  }

  @Test
  void workersAndClassesAreTakenInOrder() {
    Dataset data = NumberedDataset.cyclic(90, 3);
    int[][] shards = new ClassGroups(3, OptionalInt.of(7)).assign(data, 6, new Seed(1));
    assertArrayEquals(new int[] {7, 0, 0}, histogram(data, shards[1]));
    assertArrayEquals(new int[] {0, 7, 0}, histogram(data, shards[2]));
    assertArrayEquals(new int[] {0, 0, 7}, histogram(data, shards[5]));
  }
}
