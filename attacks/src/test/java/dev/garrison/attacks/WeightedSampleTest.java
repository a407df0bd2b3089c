package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class WeightedSampleTest {
  private final WeightedSample sample = new WeightedSample();

  @Test
  void byHand() {
    float[][] row = {{1, 2, 3, 4}};
    // The chances are 1, ¼, ¼ and 1
    sample.draw(HonestSpread.of(new float[] {9, 0, 0, 0}, new float[] {0, 0, 0, 2}), 3);
    float[] drawn = sample.gather(row, 4)[0];
    assertArrayEquals(new float[] {1, 3, 4, 0}, drawn);
    assertEquals(1 + 4 * 9 + 16, sample.squaredDistance(drawn, new float[4]));
    // Now all are ¼, and nothing of the first draw stays
    sample.draw(HonestSpread.of(new float[4], new float[4]), 3);
    assertArrayEquals(new float[] {2, 0, 0, 0}, sample.gather(row, 4)[0]);
  }

  @Test
  void estimatesADistanceThatFewColumnsCarryAtAnyScale() {
    for (int seed = -30; seed <= 30; seed += 10) {
      SplittableRandom random = new SplittableRandom(seed);
      float[] deviation = new float[50_000];
      float[] row = new float[deviation.length];
      for (int c = 0; c < row.length; c++) {
        deviation[c] = (float) StrictMath.pow(10, seed + random.nextGaussian());
        row[c] = deviation[c] * random.nextFloat();
      }
      sample.draw(HonestSpread.of(new float[row.length], deviation), 4096);
      double squared =
          sample.squaredDistance(sample.gather(new float[][] {row}, 4096)[0], new float[4096]);
      assertEquals(
          1,
          Math.sqrt(squared) / Defences.distance(row, new double[row.length]),
          0.02,
          "seed " + seed);
    }
  }
}
