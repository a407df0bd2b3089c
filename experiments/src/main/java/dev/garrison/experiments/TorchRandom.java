package dev.garrison.experiments;

import java.util.Arrays;
import org.hipparchus.random.MersenneTwister;

/**
 * The numbers that PyTorch draws on a CPU after {@code manual_seed}. With them a run can start
 * exactly as a published one did. Checked against PyTorch 1.13. One thread at a time.
 */
public final class TorchRandom {
  /** PyTorch turns this many uniform numbers into normal ones at a time. */
  private static final int GROUP = 16;

  private final MersenneTwister bits;

  /** The unused one of the last two normal numbers of a short tensor, or NaN. */
  private double spare = Double.NaN;

  /**
   * @param seed as given to {@code manual_seed}
   */
  public TorchRandom(int seed) {
    bits = new MersenneTwister(seed);
  }

  /** The next float of {@code rand}, in [0, 1). */
  public float uniform() {
    return (bits.nextInt() & 0xFF_FFFF) * 0x1p-24f;
  }

  /** A copy of the values in the order of {@code randperm}. */
  public int[] shuffled(int[] values) {
    int[] order = values.clone();
    for (int place = 0; place + 1 < order.length; place++) {
      int other = place + Integer.remainderUnsigned(bits.nextInt(), order.length - place);
      int value = order[other];
      order[other] = order[place];
      order[place] = value;
    }
    return order;
  }

  /** The next tensor of {@code randn} in double precision. Its values depend on its size. */
  public double[] normals(int size) {
    double[] values = new double[size];
    if (size < GROUP) {
      Arrays.setAll(values, k -> normal());
      return values;
    }
    for (int from = 0; from + GROUP <= size; from += GROUP) {
      fillGroup(values, from);
    }
    if (size % GROUP > 0) {
      // PyTorch discards the numbers of a short last group, and draws the last 16 values again
      for (int k = 0; k < size % GROUP; k++) {
        wideUniform();
      }
      fillGroup(values, size - GROUP);
    }
    return values;
  }

  /** Box and Muller's method, with all lengths drawn before all angles. */
  private void fillGroup(double[] values, int from) {
    int half = GROUP / 2;
    for (int k = from; k < from + half; k++) {
      values[k] = length();
    }
    for (int k = from; k < from + half; k++) {
      double angle = angle();
      values[k + half] = values[k] * StrictMath.sin(angle);
      values[k] *= StrictMath.cos(angle);
    }
  }

  private double normal() {
    double kept = spare;
    if (!Double.isNaN(kept)) {
      spare = Double.NaN;
      return kept;
    }
    double angle = angle();
    double length = length();
    spare = length * StrictMath.sin(angle);
    return length * StrictMath.cos(angle);
  }

  private double length() {
    return Math.sqrt(-2 * StrictMath.log(1 - wideUniform()));
  }

  private double angle() {
    return 2 * Math.PI * wideUniform();
  }

  private double wideUniform() {
    long high = bits.nextInt() & 0x1F_FFFF;
    return ((high << 32) | Integer.toUnsignedLong(bits.nextInt())) * 0x1p-53;
  }
}
