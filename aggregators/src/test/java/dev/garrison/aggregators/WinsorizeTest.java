package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class WinsorizeTest extends PreAggregatorContract {
  WinsorizeTest() {
    super(Winsorize::new, 0x1ae36b4);
  }

  @Override
  protected double[][] oracle(double[][] rows, int f, long step) {
    double[][] clamped = new double[rows.length][rows[0].length];
    for (int k = 0; k < rows[0].length; k++) {
      int column = k;
      double[] sorted = Arrays.stream(rows).mapToDouble(row -> row[column]).sorted().toArray();
      for (int i = 0; i < rows.length; i++) {
        clamped[i][k] = Math.min(Math.max(rows[i][k], sorted[f]), sorted[rows.length - 1 - f]);
      }
    }
    return clamped;
  }

  @Test
  void aRowThatIsNotFiniteSpendsOneOfTheF() {
    Proposals out =
        new Winsorize(new Cohort(5, 2))
            .apply(
                Proposals.of(new float[][] {{Float.NaN, 9}, {1, 40}, {2, 30}, {3, 20}, {99, -5}}));
    assertArrayEquals(
        new float[][] {{Float.NaN, 9}, {2, 30}, {2, 30}, {3, 20}, {3, 20}}, out.rows());
  }

  @Test
  void aValueThatIsNotFiniteInTheLastBlockCountsForAllColumns() {
    float[][] rows = new float[5][10_000];
    for (int i = 0; i < rows.length; i++) {
      Arrays.fill(rows[i], (float) i);
    }
    rows[0][9_999] = Float.POSITIVE_INFINITY;

    Proposals out = new Winsorize(new Cohort(5, 2)).apply(Proposals.of(rows));

    assertArrayEquals(
        new double[] {0, 2, 2, 3, 3},
        Arrays.stream(out.rows()).mapToDouble(row -> row[0]).toArray());
  }
}
