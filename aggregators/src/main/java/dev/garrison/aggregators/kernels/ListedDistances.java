package dev.garrison.aggregators.kernels;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Squared distances of chosen pairs of rows, with the bits of {@link Vectors#squaredDistance}.
 *
 * <p>All pairs are measured over a segment of columns while it is in the cache. Pairs of the same
 * two arrays are measured once, in whichever order they are listed. Rows are not modified. Any
 * thread; parallel over columns and pairs. Cost: 3·d operations for each distinct pair, and one
 * reading of each distinct row.
 */
public final class ListedDistances {
  /** So many sums of segments are kept before they are added up, in their order. */
  private static final int PARTIAL_SUMS = 1 << 16;

  /** One thread measures a segment for so many pairs. */
  private static final int PAIRS = 256;

  private ListedDistances() {}

  /**
   * Measures.
   *
   * @param left rows of length d
   * @param right as many rows of length d
   * @return ‖left_k − right_k‖² for each k
   * @throws IllegalArgumentException if the lists or the rows differ in length
   */
  public static double[] squared(List<float[]> left, List<float[]> right) {
    if (left.size() != right.size()) {
      throw new IllegalArgumentException(
          "needs pairs, got " + left.size() + " and " + right.size() + " rows");
    }
    IdentityHashMap<float[], Integer> ids = new IdentityHashMap<>();
    Map<Long, Integer> places = new HashMap<>();
    float[][] a = new float[left.size()][];
    float[][] b = new float[left.size()][];
    int[] place = new int[left.size()];
    for (int k = 0; k < place.length; k++) {
      Vectors.checkLengths(left.get(0), left.get(k));
      Vectors.checkLengths(left.get(0), right.get(k));
      long one = ids.computeIfAbsent(left.get(k), row -> ids.size());
      long other = ids.computeIfAbsent(right.get(k), row -> ids.size());
      long pair = Math.min(one, other) * 2 * place.length + Math.max(one, other);
      place[k] = places.computeIfAbsent(pair, unseen -> places.size());
      a[place[k]] = left.get(k);
      b[place[k]] = right.get(k);
    }
    double[] sums = places.isEmpty() ? new double[0] : measure(a, b, places.size());
    return IntStream.of(place).mapToDouble(k -> sums[k]).toArray();
  }

  private static double[] measure(float[][] a, float[][] b, int pairs) {
    int d = a[0].length;
    int[] starts =
        IntStream.iterate(0, from -> from < d, from -> from + Segments.length(from, d)).toArray();
    int atOnce = Math.min(starts.length, Math.max(1, PARTIAL_SUMS / pairs));
    float[][] partial = new float[atOnce][pairs];
    double[] sums = new double[pairs];
    for (int done = 0; done < starts.length; done += atOnce) {
      int first = done;
      int count = Math.min(atOnce, starts.length - done);
      ColumnBlocks.forEachTile(
          count,
          1,
          pairs,
          PAIRS,
          (segment, next, k) -> {
            int from = starts[first + segment];
            partial[segment][k] =
                Segments.squaredDistance(
                    a[k], b[k], from, Segments.length(from, d), Segments.scratch());
          });
      for (int segment = 0; segment < count; segment++) {
        for (int k = 0; k < pairs; k++) {
          sums[k] += partial[segment][k];
        }
      }
    }
    return sums;
  }
}
