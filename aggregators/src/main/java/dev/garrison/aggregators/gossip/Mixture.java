package dev.garrison.aggregators.gossip;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.Offsets;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A node's own model x, moved towards each message m_k by a share s_k: x + Σ s_k (m_k − x). It is
 * computed in float, so that equal models stay equal, and in double where that overflows. Any
 * thread.
 */
public final class Mixture {
  /** An overflow in one of so many columns sends all of them to double. */
  private static final int BLOCK = 1024;

  /** One thread mixes a block of columns for so many nodes. */
  private static final int NODES = 32;

  private final float[] own;
  private final float[][] rows;
  private final double[] shares;
  private final float[] narrow;

  /**
   * @param seen its rows are read only when the mixture is written
   * @param shares s_k of each message; one whose share is 0 is not read
   * @throws IllegalArgumentException if there is not one share for each message
   */
  public Mixture(Neighbourhood seen, double[] shares) {
    if (shares.length != seen.count()) {
      throw new IllegalArgumentException(
          "needs a share for each of " + seen.count() + " messages, got " + shares.length);
    }
    int[] used = IntStream.range(0, shares.length).filter(k -> shares[k] != 0).toArray();
    this.own = seen.own();
    this.rows = IntStream.of(used).mapToObj(seen::message).toArray(float[][]::new);
    this.shares = IntStream.of(used).mapToDouble(k -> shares[k]).toArray();
    this.narrow = new float[used.length];
    for (int k = 0; k < narrow.length; k++) {
      narrow[k] = (float) this.shares[k];
    }
  }

  /**
   * Writes the mixture, on the calling thread.
   *
   * @param out length d; none of the rows seen
   */
  public void write(float[] out) {
    write(0, own.length, out);
  }

  /** Writes at least one mixture in one pass: all read a block of columns while it is cached. */
  static void writeAll(List<Mixture> mixtures, List<float[]> out) {
    ColumnBlocks.forEachTile(
        out.get(0).length,
        2 * BLOCK,
        mixtures.size(),
        NODES,
        (from, to, node) -> mixtures.get(node).write(from, to, out.get(node)));
  }

  private void write(int start, int end, float[] out) {
    for (int from = start, to; from < end; from = to) {
      to = from + Math.min(BLOCK, end - from);
      Offsets.add(own, rows, narrow, 1, from, to, out);
      if (!Vectors.allFinite(out, from, to)) {
        writeInDouble(from, to, out);
      }
    }
  }

  private void writeInDouble(int from, int to, float[] out) {
    for (int c = from; c < to; c++) {
      double sum = own[c];
      for (int k = 0; k < shares.length; k++) {
        sum += shares[k] * ((double) rows[k][c] - own[c]);
      }
      out[c] = (float) sum;
    }
  }
}
