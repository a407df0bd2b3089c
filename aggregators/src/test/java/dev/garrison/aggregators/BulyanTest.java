package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.aggregators.Bulyan.Variant;
import org.junit.jupiter.api.Test;

class BulyanTest extends AggregatorContract {
  BulyanTest() {
    super("bulyan", "n >= 4f + 3", cohort -> new Bulyan(cohort, Variant.PAPER), 0x9cf10d39);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return KrumOracle.bulyan(rows, f);
  }

  @Override
  protected boolean isSymmetric() {
    // With one neighbour the two nearest rows score each other's distance: always a tie
    return false;
  }

  @Test
  void selectsByKrumAndAveragesNearTheMedian() {
    // Neighbours 4, 3, 2, 1, 1. Round 0: scores 39, 22, 15, 18, 54, far, far: takes 2.
    // Round 1: 0 → 35, 1 → 21, 3 → 17, 5 → 45: takes 3. Round 2: 0 → 26, 1 → 17, 5 → 41: takes 1.
    // Round 3: 0 and 5 → 25, a tie: takes 0. Round 4: 5 → 85², 90 and 100 → 100: takes 90.
    // Selection 0, 1, 2, 3, 90 of median 2; the β = 3 nearest it are 1, 2, 3.
    float[][] rows = {{0}, {1}, {2}, {3}, {5}, {90}, {100}};
    Proposals proposals = Proposals.of(rows);
    float[] out = new float[1];
    new Bulyan(new Cohort(7, 1), Variant.PAPER).aggregate(proposals, out);
    assertArrayEquals(new float[] {2}, out);
    assertArrayEquals(new int[] {4, 6}, proposals.excludedWorkers());
  }

  @Test
  void excludedRowsCountAgainstF() {
    // Two NaN rows of f = 2: n' = 9, f' = 0, so all nine are selected and averaged
    float[][] rows = Rows.random(61, 11, 50);
    rows[2][7] = Float.NaN;
    rows[9][0] = Float.NEGATIVE_INFINITY;
    Proposals proposals = Proposals.of(rows);
    float[] out = new float[50];
    new Bulyan(new Cohort(11, 2), Variant.PAPER).aggregate(proposals, out);
    double[][] finite = new double[9][];
    for (int i = 0, k = 0; i < 11; i++) {
      if (i != 2 && i != 9) {
        finite[k++] = Rows.wide(rows)[i];
      }
    }
    assertClose(Rows.mean(finite), out, tolerance(9), "seed 61");
    assertArrayEquals(new int[] {2, 9}, proposals.excludedWorkers());
  }
}
