package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

class WholeBatchesTest {
  private static int[] batch(long number, int size) {
    int[] indices = new int[size];
    BatchSampler.wholeBatches(new int[] {9, 3, 7, 1, 5}).examples(number, indices);
    return indices;
  }

  @Test
  void anEpochEndsWithItsLastWholeBatch() {
    assertArrayEquals(new int[] {7, 1}, batch(1, 2));
    assertArrayEquals(new int[] {9, 3}, batch(2, 2));
  }

  @Test
  void aSmallShardRepeatsInTheBatch() {
    assertArrayEquals(new int[] {9, 3, 7, 1, 5, 9}, batch(3, 6));
  }
}
