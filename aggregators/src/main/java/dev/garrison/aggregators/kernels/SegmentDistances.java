package dev.garrison.aggregators.kernels;

import dev.garrison.aggregators.kernels.DistancePanels.Pairs;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Squared distances over one of the {@link Segments}, in float. Any thread. */
final class SegmentDistances {
  /** Rows whose segments stay in the second-level cache while all others pass by; even. */
  private static final int TILE = 48;

  /** Shared, since each node of a graph has a rule of its own and only a few run at a time. */
  private static final Queue<DistancePanels> IDLE = new ConcurrentLinkedQueue<>();

  private SegmentDistances() {}

  /** One pair, with the bits of {@link #all}. */
  static float one(
      float[] a, float[] b, boolean byProducts, int from, int length, float[] scratch) {
    if (!byProducts || length < ProductDistances.MINIMUM_LENGTH) {
      return Segments.squaredDistance(a, b, from, length, scratch);
    }
    all(new float[][] {a, b}, true, from, length, (i, j, squared) -> scratch[0] = squared);
    return scratch[0];
  }

  /**
   * All pairs.
   *
   * @param byProducts whether a long segment has {@link ProductDistances}
   * @return whether all distances are finite
   */
  static boolean all(float[][] rows, boolean byProducts, int from, int length, Pairs pairs) {
    float[] scratch = Segments.scratch();
    if (length < Kernels.LANES) {
      return each(
          rows.length,
          pairs,
          (i, j) -> Segments.squaredDistance(rows[i], rows[j], from, length, scratch));
    }
    if (!byProducts || length < ProductDistances.MINIMUM_LENGTH) {
      boolean finite = true;
      for (int first = 0; first < rows.length; first += TILE) {
        finite &= tile(rows, first, from, length, pairs, scratch);
      }
      return finite;
    }
    Optional<DistanceKernels> kernels = Vectors.kernels().tiles().distances();
    if (kernels.isEmpty()) {
      double[] norms =
          Arrays.stream(rows)
              .mapToDouble(row -> FusedSums.product(row, row, from, length, scratch))
              .toArray();
      return each(
          rows.length,
          pairs,
          (i, j) ->
              ProductDistances.measure(
                  rows[i], rows[j], norms[i] + norms[j], from, length, scratch));
    }
    DistancePanels taken = IDLE.poll();
    DistancePanels panels =
        taken != null && taken.fits(rows.length)
            ? taken
            : new DistancePanels(kernels.get(), rows.length);
    boolean finite = panels.measure(rows, from, length, pairs);
    IDLE.offer(panels);
    return finite;
  }

  private interface Measure {
    float squared(int i, int j);
  }

  private static boolean each(int n, Pairs pairs, Measure measure) {
    boolean finite = true;
    for (int first = 0; first < n; first += TILE) {
      int end = Math.min(n, first + TILE);
      for (int i = 0; i < end; i++) {
        for (int j = Math.max(first, i + 1); j < end; j++) {
          finite &= report(pairs, i, j, measure.squared(i, j));
        }
      }
    }
    return finite;
  }

  /**
   * Directly, two rows by two: the pairs whose later row is in the tile that begins at {@code
   * first}.
   */
  private static boolean tile(
      float[][] rows, int first, int from, int length, Pairs pairs, float[] scratch) {
    int end = Math.min(rows.length, first + TILE);
    Kernels kernels = Vectors.kernelsFor((long) length * (end - first) * end / 2);
    boolean finite = true;
    for (int i = 0; i + 1 < end; i += 2) {
      float[] a = rows[i];
      float[] b = rows[i + 1];
      if (i >= first) {
        finite &=
            report(pairs, i, i + 1, kernels.squaredDistance(a, from, b, from, length, scratch));
      }
      int j = Math.max(first, i + 2);
      for (; j + 1 < end; j += 2) {
        kernels.squaredDistances(a, b, rows[j], rows[j + 1], from, length, scratch);
        finite &= report(pairs, i, j, scratch[0]);
        finite &= report(pairs, i, j + 1, scratch[1]);
        finite &= report(pairs, i + 1, j, scratch[2]);
        finite &= report(pairs, i + 1, j + 1, scratch[3]);
      }
      if (j < end) {
        float[] last = rows[j];
        finite &=
            report(pairs, i, j, kernels.squaredDistance(a, from, last, from, length, scratch));
        finite &=
            report(pairs, i + 1, j, kernels.squaredDistance(b, from, last, from, length, scratch));
      }
    }
    return finite;
  }

  private static boolean report(Pairs pairs, int i, int j, float squared) {
    pairs.accept(i, j, squared);
    return squared < Float.POSITIVE_INFINITY;
  }
}
