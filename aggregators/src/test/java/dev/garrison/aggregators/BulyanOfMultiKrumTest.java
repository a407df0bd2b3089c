package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.Bulyan.Variant;
import org.junit.jupiter.api.Test;

class BulyanOfMultiKrumTest extends AggregatorContract {
  BulyanOfMultiKrumTest() {
    super("bulyan", "n >= 4f + 3", cohort -> new Bulyan(cohort, Variant.MULTI_KRUM), 0xf909ee90);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return KrumOracle.bulyanOfMultiKrum(rows, f);
  }

  @Override
  protected double tolerance(int n) {
    // Means of rows that were rounded already, averaged once more
    return 2 * super.tolerance(n);
  }

  @Test
  void combinesTheMeansOfTheRounds() {
    // n = 7, f = 1: θ = 3 rounds with 4 neighbours, β = 1, so the median of three means.
    // Scores: 0 → 39, 1 → 22, 2 → 15, 3 → 18, 5 → 54; 90 and 100 far. Best first: 2, 3, 1, 0, 5.
    // Round 0 averages {2, 3, 1, 0}: 1.5; 2 goes. Scores: 0 → 35, 1 → 21, 3 → 17, 5 → 45.
    // Round 1 averages {3, 1, 0}: 4/3; 3 goes. Scores: 0 → 26, 1 → 17, 5 → 41.
    // Round 2 averages {1, 0}: 0.5.
    float[][] rows = {{0}, {1}, {2}, {3}, {5}, {90}, {100}};
    Proposals proposals = Proposals.of(rows);
    float[] out = new float[1];
    new Bulyan(new Cohort(7, 1), Variant.MULTI_KRUM).aggregate(proposals, out);
    assertArrayEquals(new float[] {4f / 3}, out);
    assertArrayEquals(new int[] {4, 5, 6}, proposals.excludedWorkers());
  }

  @Test
  void ofAnEvenNumberOfMeansTheGreaterMiddleOneIsTheMedian() {
    // n = 8, f = 1: θ = 4 rounds with 5 neighbours, β = 2, so the two means nearest the third of
    // four in order. Scores: 0 → 0 + 1 + 4 + 9 + 64, 0 → the same, 1 → 1 + 1 + 1 + 4 + 49 = 56,
    // 2 → 1 + 1 + 4 + 4 + 36 = 46, 3 → 1 + 4 + 9 + 9 + 25 = 48, 8 → 25 + 36 + 49 + 64 + 64 = 238.
    // Round 0 averages {2, 3, 1, 0, 0}: 1.2; 2 goes. Scores: 0, 0 → 74, 1 → 55, 3 → 47, 8 → 202.
    // Round 1 averages {3, 1, 0, 0}: 1; 3 goes. Scores: 0, 0 → 65, 1 → 51, 8 → 177.
    // Round 2 averages {1, 0, 0}: 1/3; 1 goes. Round 3 averages {0, 0}: 0.
    // In order 0, 1/3, 1, 1.2: nearest 1 are 1 and 1.2; nearest 2/3, the mean of the two middle
    // ones, would be 1/3 and 1.
    float[][] rows = {{0}, {0}, {1}, {2}, {3}, {8}, {90}, {100}};
    float[] out = new float[1];
    new Bulyan(new Cohort(8, 1), Variant.MULTI_KRUM).aggregate(Proposals.of(rows), out);
    assertEquals(1.1f, out[0], 1e-6f);
  }
}
