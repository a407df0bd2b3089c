package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.Offsets;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.Comparator;
import java.util.stream.IntStream;

/** Adds shares of the ways to the neighbours' models to a node's own. */
final class Shares {
  private static final int BLOCK = 1024;

  private Shares() {}

  /**
   * out ← x + Σ s_k (m_k − x), in float, so that equal models stay equal; in double where that
   * overflows.
   *
   * @param shares s_k of each message
   */
  static void add(Neighbourhood seen, double[] shares, float[] out) {
    float[] own = seen.own();
    int[] used = IntStream.range(0, shares.length).filter(k -> shares[k] != 0).toArray();
    float[][] rows = new float[used.length][];
    float[] narrow = new float[used.length];
    for (int k = 0; k < used.length; k++) {
      rows[k] = seen.message(used[k]);
      narrow[k] = (float) shares[used[k]];
    }
    for (int from = 0; from < own.length; from += BLOCK) {
      int to = Math.min(from + BLOCK, own.length);
      Offsets.add(own, rows, narrow, 1, from, to, out);
      if (!Vectors.allFinite(out, from, to)) {
        inDouble(seen, shares, from, to, out);
      }
    }
  }

  private static void inDouble(Neighbourhood seen, double[] shares, int from, int to, float[] out) {
    for (int c = from; c < to; c++) {
      double own = seen.own()[c];
      double sum = own;
      for (int k = 0; k < shares.length; k++) {
        sum += shares[k] == 0 ? 0 : shares[k] * (seen.message(k)[c] - own);
      }
      out[c] = (float) sum;
    }
  }

  /** The messages' numbers by distance from the node's own model, the nearest first. */
  static int[] nearestFirst(Neighbourhood seen) {
    return IntStream.range(0, seen.count())
        .boxed()
        .sorted(Comparator.comparingDouble(seen::distance))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  /** The weight that a node gives on its own model. */
  static double own(Neighbourhood seen) {
    return 1 - IntStream.range(0, seen.count()).mapToDouble(seen::weight).sum();
  }
}
