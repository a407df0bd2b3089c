package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TemperedTest extends AggregatorContract {
  TemperedTest() {
    super("tempered", "n >= 2f + 1", Tempered::new, 0xa15dc179);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return oracle(rows, f, false);
  }

  /** The same, or the form for rows without a fixed clipping. */
  static double[] oracle(double[][] rows, int f, boolean unclipped) {
    int n = rows.length;
    double[] filtered = new CafTest().oracle(rows, f);
    double[] distances =
        Arrays.stream(rows).mapToDouble(x -> SeenRows.distance(x, filtered)).toArray();
    double median = Arrays.stream(distances).sorted().toArray()[(n - 1) / 2];
    double reach = unclipped ? 3 * median : Double.POSITIVE_INFINITY;
    double[] norms = Arrays.stream(rows).mapToDouble(SeenRows::norm).toArray();
    double limit = Arrays.stream(norms).sorted().toArray()[unclipped ? n - 1 - f : (n - 1) / 2];
    double[] votes = new double[n];
    for (int i = 0; i < n; i++) {
      double alignment = 1;
      for (int j = 0; j < n; j++) {
        double product = 0;
        for (int c = 0; c < rows[i].length; c++) {
          product += rows[i][c] * rows[j][c];
        }
        double cosine = i == j || product == 0 ? 0 : product / norms[i] / norms[j];
        alignment += distances[j] <= reach ? cosine * cosine : 0;
      }
      votes[i] = distances[i] <= reach ? 1 / Math.sqrt(alignment) : 0;
    }
    double total = Arrays.stream(votes).sum();
    double[] result = Arrays.stream(filtered).map(x -> 0.3 * x).toArray();
    for (int i = 0; i < n; i++) {
      double clipping = norms[i] <= limit ? 1 : limit / norms[i];
      for (int c = 0; c < result.length; c++) {
        result[c] += 0.7 * votes[i] / total * clipping * rows[i][c];
      }
    }
    return result;
  }

  /** Sums over the rows run in their order. */
  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  @Override
  protected boolean movesWithRows() {
    return false;
  }

  @Override
  protected double tolerance(int n) {
    // That of caf, which covers the rounding of the norms too
    return new CafTest().tolerance(n);
  }

  @Test
  void fourCopiesCountAsTwoIndependentRows() {
    float[] copy = {1, 0};
    float[][] rows = {copy, copy, copy, copy, {0, 1}};
    // With f = 0, caf is the mean (0.8, 0.2). The votes give (2/3, 1/3)
    assertArrayEquals(
        new float[] {0.3f * 0.8f + 0.7f * 2 / 3, 0.3f * 0.2f + 0.7f / 3},
        new Tempered(new Cohort(5, 0)).aggregate(rows),
        1e-6f);
  }

  @ParameterizedTest
  @ValueSource(floats = {10, 1e6f, 1e30f})
  void aLiarGainsNothingFromItsLength(float length) {
    float[][] rows = {{1, 0, 0}, {0, 1, 0}, {0, 0, length}};
    // The rows are orthogonal and get equal votes. caf drops the liar
    float honest = 0.3f / 2 + 0.7f / 3;
    assertArrayEquals(
        new float[] {honest, honest, 0.7f / 3},
        new Tempered(new Cohort(3, 1)).aggregate(rows),
        1e-6f);
  }
}
