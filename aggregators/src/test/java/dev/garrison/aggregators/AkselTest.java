package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.Comparator;
import org.junit.jupiter.api.Test;

class AkselTest extends AggregatorContract {
  AkselTest() {
    super("aksel", "n >= 2f + 1", cohort -> new Aksel(cohort, Aksel.Mode.HALF), 0x320a47a);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return nearestMedian(rows, (rows.length + 1) / 2);
  }

  static double[] nearestMedian(double[][] rows, int count) {
    double[] median = new double[rows[0].length];
    for (int c = 0; c < median.length; c++) {
      median[c] = Rows.median(Rows.sortedColumn(rows, c));
    }
    double[][] sorted = rows.clone();
    Arrays.sort(sorted, Comparator.comparingDouble(row -> Rows.squaredDistance(row, median)));
    return Rows.mean(Arrays.copyOf(sorted, count));
  }

  @Test
  void averagesTheRowsNearestTheMedian() {
    Proposals proposals =
        Proposals.of(
            new float[] {0, 9},
            new float[] {1, 0},
            new float[] {2, 1},
            new float[] {9, 2},
            new float[] {3, 3});
    float[] out = new float[2];
    new Aksel(new Cohort(5, 1), Aksel.Mode.HALF).aggregate(proposals, out);
    // The median is (2, 2); squared distances 53, 5, 1, 49, 2
    assertArrayEquals(new float[] {2, 4 / 3f}, out);
    assertArrayEquals(new int[] {0, 3}, proposals.excludedWorkers());
    new Aksel(new Cohort(5, 1), Aksel.Mode.N_F).aggregate(proposals, out);
    assertArrayEquals(new float[] {3.75f, 1.5f}, out);
  }

  @Test
  void averagesAllButFInTheOtherMode() {
    for (long seed = 0; seed < 5; seed++) {
      float[][] rows = Rows.random(seed, 10, 5000);
      float[] out = new float[5000];
      new Aksel(new Cohort(10, 3), Aksel.Mode.N_F).aggregate(Proposals.of(rows), out);
      assertClose(nearestMedian(Rows.wide(rows), 7), out, tolerance(10), "seed " + seed);
    }
  }

  @Test
  void aRowThatIsNotFiniteHasNoPartInTheMedian() {
    float[][] rows = {{0, 0}, {1, 0}, {5, 0}, {9, Float.NaN}, {9, Float.NaN}};
    float[] out = aggregate(new Cohort(5, 2), rows);
    // The median is (1, 0), not (5, 0); two of three are averaged
    assertArrayEquals(new float[] {0.5f, 0}, out);
  }

  @Test
  void ofEqualDistancesTakesTheLowestWorker() {
    float[][] rows = {{6}, {2}, {4}, {1}, {7}};
    assertArrayEquals(new float[] {4}, aggregate(new Cohort(5, 2), rows));
    float[][] tied = {{6}, {2}, {4}, {6}, {2}, {4}, {2}};
    // 4, 4, then the first of those two away
    assertArrayEquals(new float[] {4}, aggregate(new Cohort(7, 3), tied));
  }
}
