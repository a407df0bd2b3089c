package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.calibration.PriorShift;
import dev.garrison.experiments.sites.ClassCounts;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SoftBalanceTest {
  private static final Dataset DATA = NumberedDataset.cyclic(300, 3);

  /** All 100 examples of class 0, five of class 2, and none of class 1. */
  private static final int[] SHARD =
      IntStream.range(0, 300).filter(row -> row % 3 == 0 || (row % 3 == 2 && row < 15)).toArray();

  @Test
  void aClassIsDrawnOncePerExampleBetweenAFloorAndALimit() {
    assertArrayEquals(new int[] {64, 64}, SoftBalance.turns(new int[] {900, 70}, 2));
    assertArrayEquals(new int[] {43, 0, 9}, SoftBalance.turns(new int[] {900, 0, 9}, 3));
    assertArrayEquals(new int[] {64, 5}, SoftBalance.turns(new int[] {900, 1}, 2));
  }

  @Test
  void aRoundRepeatsNoExampleAndTheOffsetsAreItsShares() {
    Batch batch = new Batch(DATA.shape(), 48);
    try (BatchSampler sampler =
        new BatchSampler(DATA, SHARD, new Seed(1), BatchOrder.SOFTLY_BALANCED)) {
      sampler.fill(1, batch);
    }
    Multiset<Float> examples = HashMultiset.create();
    int[] drawn = new int[3];
    for (int slot = 0; slot < batch.size(); slot++) {
      examples.add(batch.inputs()[slot * DATA.shape().features()]);
      drawn[(int) batch.targets()[slot]]++;
    }
    assertArrayEquals(new int[] {43, 0, 5}, drawn);
    assertEquals(48, examples.elementSet().size());

    ClassCounts counts = new ClassCounts(DATA, IntStream.of(SHARD));
    assertArrayEquals(
        new float[] {0, (float) Math.log(0.07), (float) Math.log(5.0 / 43)},
        counts.logShares(BatchOrder.SOFTLY_BALANCED),
        1e-6f);
    assertEquals(48, counts.distinctInBalancedBatch(48, BatchOrder.SOFTLY_BALANCED));
    assertEquals(91, counts.distinctInBalancedBatch(96, BatchOrder.SOFTLY_BALANCED));
  }

  @Test
  void theShiftIsToTheTrueSharesIfNoWorkerLacksAClass() {
    double[] shift = PriorShift.ofSoft(List.of(new int[] {99, 1}, new int[] {81, 19}), 0);
    assertEquals(Math.log(0.1 / 0.9), shift[1] - shift[0], 1e-9);
  }

  @Test
  void theShiftMakesUpForWorkersThatLackAClass() {
    int[] common = {100, 0};
    double[] shift = PriorShift.ofSoft(List.of(common, common, common, new int[] {92, 8}), 0);

    // Without inputs, training ends where the workers predict the rare class as often as they draw
    // it
    double logit = 0;
    for (int step = 0; step < 5000; step++) {
      logit -= 3 * sigmoid(logit + Math.log(0.07)) + sigmoid(logit + Math.log(8.0 / 64)) - 8.0 / 72;
    }
    assertEquals(0.02, sigmoid(logit + shift[1] - shift[0]), 0.002);
  }

  private static double sigmoid(double logit) {
    return 1 / (1 + Math.exp(-logit));
  }
}
