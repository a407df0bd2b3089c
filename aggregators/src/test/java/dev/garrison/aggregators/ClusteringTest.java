package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusteringTest extends AggregatorContract {
  ClusteringTest() {
    super("clustering", "n >= 2f + 1", Clustering::new, 0x2d494dfa);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    double[][] distances = new double[rows.length][rows.length];
    List<List<Integer>> clusters = new ArrayList<>();
    for (int i = 0; i < rows.length; i++) {
      clusters.add(new ArrayList<>(List.of(i)));
      for (int j = 0; j < rows.length; j++) {
        distances[i][j] = 1 - product(rows[i], rows[j]) / (norm(rows[i]) * norm(rows[j]));
      }
    }
    while (clusters.size() > 2) {
      int first = 0;
      int second = 1;
      for (int i = 0; i < clusters.size(); i++) {
        for (int j = i + 1; j < clusters.size(); j++) {
          if (linkage(distances, clusters.get(i), clusters.get(j))
              < linkage(distances, clusters.get(first), clusters.get(second))) {
            first = i;
            second = j;
          }
        }
      }
      clusters.get(first).addAll(clusters.remove(second));
    }
    List<Integer> larger = clusters.get(0);
    if (clusters.size() > 1 && clusters.get(1).size() > larger.size()) {
      larger = clusters.get(1);
    }
    double median =
        Rows.median(Arrays.stream(rows).mapToDouble(ClusteringTest::norm).sorted().toArray());
    double[] mean = new double[rows[0].length];
    for (int i : larger) {
      double[] row = rows[i];
      double factor = Math.min(1, median / norm(row));
      for (int c = 0; c < mean.length; c++) {
        mean[c] += factor * row[c] / larger.size();
      }
    }
    return mean;
  }

  /** Directions are seen from zero. */
  @Override
  protected boolean movesWithRows() {
    return false;
  }

  /** The mean runs in the order of the workers. */
  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  private static double norm(double[] row) {
    return Math.sqrt(Rows.squaredDistance(row, new double[row.length]));
  }

  private static double product(double[] a, double[] b) {
    double product = 0;
    for (int c = 0; c < a.length; c++) {
      product += a[c] * b[c];
    }
    return product;
  }

  private static double linkage(double[][] distances, List<Integer> some, List<Integer> others) {
    double sum = 0;
    for (int i : some) {
      for (int j : others) {
        sum += distances[i][j];
      }
    }
    return sum / (some.size() * others.size());
  }

  @Test
  void averagesTheRowsOfTheLargerDirection() {
    Proposals proposals =
        Proposals.of(
            new float[] {5, 0},
            new float[] {-3, 1},
            new float[] {30, 40},
            new float[] {0, 5},
            new float[] {-1, -1});
    float[] out = new float[2];
    new Clustering(new Cohort(5, 2)).aggregate(proposals, out);
    // Norms 5, √10, 50, 5, √2: (30, 40) is clipped to (3, 4)
    assertArrayEquals(new float[] {8 / 3f, 3}, out, 1e-6f);
    assertArrayEquals(new int[] {1, 4}, proposals.excludedWorkers());
  }

  @Test
  void ofEquallyLargeClustersTakesTheOneWithTheLowestWorker() {
    float[][] rows = {{-1, 0}, {1, 0}, {-1, 0}, {1, 0}};
    assertArrayEquals(new float[] {-1, 0}, aggregate(new Cohort(4, 1), rows));
  }

  @Test
  void seesTheDirectionOfRowsOfAnyLength() {
    float max = Float.MAX_VALUE;
    float[][] rows = {{max, max}, {1e-30f, 0}, {-max, -1e38f}, {1, 0.5f}, {1e20f, 1e19f}};
    Proposals proposals = Proposals.of(rows);
    float[] out = new float[2];
    new Clustering(new Cohort(5, 2)).aggregate(proposals, out);
    assertArrayEquals(new int[] {2}, proposals.excludedWorkers());
  }

  @Test
  void rowsOfZerosPointNowhere() {
    // Zeros are 1 from all, opposite rows 2
    float[][] rows = {{0, 0}, {2, 0}, {2, 0}, {0, 0}, {2, 0}};
    Proposals proposals = Proposals.of(rows);
    float[] out = new float[2];
    new Clustering(new Cohort(5, 2)).aggregate(proposals, out);
    assertEquals(0, out[1]);
    // Four rows are left in two clusters: the row of zeros that was merged first stays
    assertEquals(1.5f, out[0]);
    assertArrayEquals(new int[] {3}, proposals.excludedWorkers());
  }
}
