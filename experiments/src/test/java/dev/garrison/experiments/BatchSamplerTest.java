package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.primitives.Floats;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class BatchSamplerTest {
  private static final int[] SHARD = {3, 5, 7, 11, 13, 17, 19};

  private final NumberedDataset data = NumberedDataset.cyclic(20, 4);

  @Property(tries = 50, seed = "20261120")
  void everyEpochHasEveryExampleOfTheShardOnce(
      @ForAll @IntRange(min = 1, max = 16) int batchSize, @ForAll long seed) {
    BatchSampler sampler = new BatchSampler(data, SHARD, new Seed(seed));
    int epochs = 3 * batchSize;
    float[] drawn = new float[epochs * SHARD.length];
    Batch batch = new Batch(data.shape(), batchSize);
    for (int step = 0; step < drawn.length / batchSize; step++) {
      sampler.fill(step, batch);
      System.arraycopy(batch.inputs(), 0, drawn, step * batchSize, batchSize);
    }
    for (int epoch = 0; epoch < epochs; epoch++) {
      int from = epoch * SHARD.length;
      float[] once = Arrays.copyOfRange(drawn, from, from + SHARD.length);
      Arrays.sort(once);
      assertArrayEquals(new float[] {3, 5, 7, 11, 13, 17, 19}, once, "epoch " + epoch);
    }
  }

  @Test
  void anyStepCanBeAskedForInAnyOrder() {
    float[][] ascending = new float[40][];
    BatchSampler sampler = new BatchSampler(data, SHARD, new Seed(5));
    for (int step = 0; step < 40; step++) {
      ascending[step] = inputs(sampler, step, 3);
    }
    for (int step : new int[] {39, 0, 17, 17, 3, 38, 4}) {
      assertArrayEquals(ascending[step], inputs(sampler, step, 3), "step " + step);
      BatchSampler fresh = new BatchSampler(data, SHARD, new Seed(5));
      assertArrayEquals(ascending[step], inputs(fresh, step, 3), "resumed at step " + step);
    }
  }

  @Test
  void stepsFarBeyondTheFirstEpochsWork() {
    BatchSampler sampler = new BatchSampler(data, SHARD, new Seed(5));
    float[] far = inputs(sampler, 1L << 50, 32);
    assertArrayEquals(far, inputs(new BatchSampler(data, SHARD, new Seed(5)), 1L << 50, 32));
  }

  @Test
  void epochsHaveDifferentOrders() {
    BatchSampler sampler = new BatchSampler(data, SHARD, new Seed(5));
    assertFalse(Arrays.equals(inputs(sampler, 0, SHARD.length), inputs(sampler, 1, SHARD.length)));
  }

  @Test
  void seedsHaveDifferentOrders() {
    float[] one = inputs(new BatchSampler(data, SHARD, new Seed(1)), 0, SHARD.length);
    float[] two = inputs(new BatchSampler(data, SHARD, new Seed(2)), 0, SHARD.length);
    assertFalse(Arrays.equals(one, two));
  }

  @Test
  void aShardSmallerThanTheBatchIsRepeated() {
    BatchSampler sampler = new BatchSampler(data, new int[] {4, 9}, new Seed(1));
    float[] drawn = inputs(sampler, 3, 6);
    Arrays.sort(drawn);
    assertArrayEquals(new float[] {4, 4, 4, 9, 9, 9}, drawn);
  }

  @Test
  void aSingleExampleFillsTheBatch() {
    float[] drawn = inputs(new BatchSampler(data, new int[] {6}, new Seed(1)), 2, 3);
    assertArrayEquals(new float[] {6, 6, 6}, drawn);
  }

  @Test
  void targetsComeWithTheirInputs() {
    Batch batch = new Batch(data.shape(), 5);
    new BatchSampler(data, SHARD, new Seed(8)).fill(2, batch);
    for (int slot = 0; slot < 5; slot++) {
      assertEquals(batch.inputs()[slot] % 4, batch.targets()[slot]);
    }
  }

  @Test
  void laterChangesOfTheShardDoNotMatter() {
    int[] shard = SHARD.clone();
    BatchSampler sampler = new BatchSampler(data, shard, new Seed(5));
    Arrays.fill(shard, 0);
    assertArrayEquals(
        inputs(new BatchSampler(data, SHARD, new Seed(5)), 0, 7), inputs(sampler, 0, 7));
  }

  @Test
  void refusesAnEmptyShard() {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class, () -> new BatchSampler(data, new int[0], new Seed(1)));
    assertEquals("shard: expected at least 1 example, got none", e.getMessage());
  }

  @Test
  void refusesIndicesThatAreNotThere() {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class,
            () -> new BatchSampler(data, new int[] {0, 20}, new Seed(1)));
    assertEquals("shard: expected indices 0 to 19, got 20", e.getMessage());
  }

  @Test
  void refusesNegativeSteps() {
    BatchSampler sampler = new BatchSampler(data, SHARD, new Seed(1));
    Batch batch = new Batch(data.shape(), 1);
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> sampler.fill(-1, batch));
    assertEquals("step: expected at least 0, got -1", e.getMessage());
  }

  private float[] inputs(BatchSampler sampler, long step, int size) {
    Batch batch = new Batch(data.shape(), size);
    sampler.fill(step, batch);
    return batch.inputs();
  }

  @Test
  void consecutiveBatchesBeginAnywhereAndFollowTheDataset() {
    BatchSampler sampler =
        new BatchSampler(data, new int[] {9, 5, 2}, new Seed(1), BatchOrder.CONSECUTIVE);
    assertEquals(
        Set.of(List.of(2f, 5f), List.of(5f, 9f), List.of(9f, 2f)),
        IntStream.range(0, 40)
            .mapToObj(step -> Floats.asList(inputs(sampler, step, 2)))
            .collect(Collectors.toSet()),
        "seed 1");
  }
}
