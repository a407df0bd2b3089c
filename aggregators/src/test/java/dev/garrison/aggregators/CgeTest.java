package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.Comparator;
import org.junit.jupiter.api.Test;

class CgeTest extends AggregatorContract {
  CgeTest() {
    super("cge", "n >= 2f + 1", Cge::new, 0xdbcc6a87);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    double[][] sorted = rows.clone();
    Arrays.sort(
        sorted,
        Comparator.comparingDouble(row -> Rows.squaredDistance(row, new double[row.length])));
    return Rows.mean(Arrays.copyOf(sorted, rows.length - f));
  }

  /** Norms tell where zero is. */
  @Override
  protected boolean movesWithRows() {
    return false;
  }

  @Test
  void averagesTheShortestRows() {
    Proposals proposals =
        Proposals.of(
            new float[] {3, 4},
            new float[] {0, -6},
            new float[] {1, 0},
            new float[] {-50, 0},
            new float[] {0, 2});
    float[] out = new float[2];
    new Cge(new Cohort(5, 2)).aggregate(proposals, out);
    // Norms 5, 6, 1, 50, 2
    assertArrayEquals(new float[] {4 / 3f, 2}, out);
    assertArrayEquals(new int[] {1, 3}, proposals.excludedWorkers());
  }

  @Test
  void ofEqualNormsTakesTheLowestWorker() {
    Proposals proposals =
        Proposals.of(new float[] {2}, new float[] {-1}, new float[] {1}, new float[] {1});
    float[] out = new float[1];
    new Cge(new Cohort(4, 1)).aggregate(proposals, out);
    assertArrayEquals(new float[] {1 / 3f}, out);
    assertArrayEquals(new int[] {0}, proposals.excludedWorkers());
    new Cge(new Cohort(3, 1))
        .aggregate(Proposals.of(proposals.row(3), proposals.row(1), proposals.row(2)), out);
    assertArrayEquals(new float[] {0}, out);
  }

  @Test
  void ordersRowsWhoseNormsOverflowAFloat() {
    float[] out =
        aggregate(new Cohort(3, 1), new float[] {3e38f}, new float[] {1e38f}, new float[] {2e38f});
    assertArrayEquals(new float[] {1.5e38f}, out);
  }
}
