package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListedDistancesTest {
  @Test
  void byHand() {
    float[] a = {0, 0};
    float[] b = {3, 4};
    float[] c = {3, 5};
    assertArrayEquals(
        new double[] {25, 1, 25, 0, 34},
        ListedDistances.squared(List.of(a, b, b, c, c), List.of(b, c, a, c, a)));
    assertArrayEquals(new double[0], ListedDistances.squared(List.of(), List.of()));
  }

  /** With 91 rows there are so many pairs that the columns are taken in several stretches. */
  @ParameterizedTest
  @CsvSource({"3, 0", "3, 1", "3, 2048", "3, 2049", "5, 12345", "91, 35001"})
  @Tag("gate")
  void allPairsHaveTheBitsOfSingleDistances(int n, int d) {
    Random random = new Random(d);
    float[][] rows = new float[n][d];
    for (int k = 0; k < d; k++) {
      // Segments of very different size, so that the order of their sum shows
      double scale = Math.pow(100, k / Segments.LENGTH % 5);
      for (float[] row : rows) {
        row[k] = (float) (scale * random.nextGaussian());
      }
    }
    List<float[]> left = new ArrayList<>();
    List<float[]> right = new ArrayList<>();
    for (int k = 0; k < n * n; k++) {
      left.add(rows[k / n]);
      right.add(rows[k % n]);
    }
    assertArrayEquals(
        IntStream.range(0, n * n)
            .mapToDouble(k -> Vectors.squaredDistance(left.get(k), right.get(k)))
            .toArray(),
        ListedDistances.squared(left, right));
  }

  @Test
  void aHostileRowSpoilsOnlyItsOwnPairs() {
    float[] own = {1};
    assertArrayEquals(
        new double[] {Double.NaN, Double.POSITIVE_INFINITY, 4},
        ListedDistances.squared(
            List.of(own, own, own), List.of(new float[][] {{Float.NaN}, {3e38f}, {3}})));
  }

  @Test
  void refusesWhatDoesNotPair() {
    List<float[]> one = List.of(new float[2]);
    assertThrows(IllegalArgumentException.class, () -> ListedDistances.squared(one, List.of()));
    assertThrows(
        IllegalArgumentException.class, () -> ListedDistances.squared(one, List.of(new float[3])));
  }
}
