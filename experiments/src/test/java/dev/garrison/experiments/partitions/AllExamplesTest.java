package dev.garrison.experiments.partitions;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;

import dev.garrison.core.Seed;
import dev.garrison.experiments.NumberedDataset;
import org.junit.jupiter.api.Test;

class AllExamplesTest {
  @Test
  void eachWorkerGetsItsOwnListOfAllExamples() {
    int[][] shards = new AllExamples().assign(NumberedDataset.cyclic(2, 2), 3, new Seed(1));
    assertArrayEquals(new int[][] {{0, 1}, {0, 1}, {0, 1}}, shards);
    assertNotSame(shards[0], shards[1]);
  }
}
