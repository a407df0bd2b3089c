package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/** Plain Java, for a JVM without {@code jdk.incubator.vector}. */
final class ScalarKernels implements Kernels {
  /** The bits of a float's exponent; all set means NaN or infinite. */
  private static final int EXPONENT = 0x7f80_0000;

  private final SignKernels signs = new ScalarSignKernels();
  private final MatrixKernels matrices = new ScalarMatrixKernels();
  private final TileKernels tiles = new ScalarTileKernels(this);

  @Override
  public String name() {
    return "scalar";
  }

  @Override
  public SignKernels signs() {
    return signs;
  }

  @Override
  public TileKernels tiles() {
    return tiles;
  }

  @Override
  public MatrixKernels matrices() {
    return matrices;
  }

  @Override
  public float clampAndProject(
      float[] x,
      float[] direction,
      int from,
      float[] low,
      float[] high,
      int boundsFrom,
      float[] out,
      int length,
      float[] scratch) {
    // Segments relies on this loop for any length
    Arrays.fill(scratch, 0, LANES, 0);
    for (int k = 0; k < length; k++) {
      float raised = x[from + k] < low[boundsFrom + k] ? low[boundsFrom + k] : x[from + k];
      out[k] = high[boundsFrom + k] < raised ? high[boundsFrom + k] : raised;
      scratch[k % LANES] += out[k] * direction[from + k];
    }
    return Kernels.fold(scratch, 0);
  }

  @Override
  public float squaredDistance(
      float[] a, int aFrom, float[] b, int bFrom, int length, float[] scratch) {
    // Eight lanes at a time: that many sums stay in registers on every machine
    for (int lane = 0; lane < LANES; lane += 8) {
      float s0 = 0;
      float s1 = 0;
      float s2 = 0;
      float s3 = 0;
      float s4 = 0;
      float s5 = 0;
      float s6 = 0;
      float s7 = 0;
      for (int k = lane; k < length; k += LANES) {
        int i = aFrom + k;
        int j = bFrom + k;
        s0 += square(a[i] - b[j]);
        s1 += square(a[i + 1] - b[j + 1]);
        s2 += square(a[i + 2] - b[j + 2]);
        s3 += square(a[i + 3] - b[j + 3]);
        s4 += square(a[i + 4] - b[j + 4]);
        s5 += square(a[i + 5] - b[j + 5]);
        s6 += square(a[i + 6] - b[j + 6]);
        s7 += square(a[i + 7] - b[j + 7]);
      }
      scratch[lane] = s0;
      scratch[lane + 1] = s1;
      scratch[lane + 2] = s2;
      scratch[lane + 3] = s3;
      scratch[lane + 4] = s4;
      scratch[lane + 5] = s5;
      scratch[lane + 6] = s6;
      scratch[lane + 7] = s7;
    }
    return Kernels.fold(scratch, 0);
  }

  @Override
  public void products(
      double[] a0, double[] a1, double[] b0, double[] b1, int length, double[] scratch) {
    for (int lane = 0; lane < WIDE_LANES; lane += 2) {
      double s00 = 0;
      double s01 = 0;
      double s10 = 0;
      double s11 = 0;
      double t00 = 0;
      double t01 = 0;
      double t10 = 0;
      double t11 = 0;
      for (int k = lane; k < length; k += WIDE_LANES) {
        s00 += a0[k] * b0[k];
        s01 += a0[k] * b1[k];
        s10 += a1[k] * b0[k];
        s11 += a1[k] * b1[k];
        t00 += a0[k + 1] * b0[k + 1];
        t01 += a0[k + 1] * b1[k + 1];
        t10 += a1[k + 1] * b0[k + 1];
        t11 += a1[k + 1] * b1[k + 1];
      }
      scratch[lane] = s00;
      scratch[WIDE_LANES + lane] = s01;
      scratch[2 * WIDE_LANES + lane] = s10;
      scratch[3 * WIDE_LANES + lane] = s11;
      scratch[lane + 1] = t00;
      scratch[WIDE_LANES + lane + 1] = t01;
      scratch[2 * WIDE_LANES + lane + 1] = t10;
      scratch[3 * WIDE_LANES + lane + 1] = t11;
    }
    for (int pair = 0; pair < 4; pair++) {
      scratch[pair] = Kernels.fold(scratch, pair * WIDE_LANES);
    }
  }

  @Override
  public double squaredDistance(double[] a, double[] b, int length, double[] scratch) {
    for (int lane = 0; lane < WIDE_LANES; lane += 2) {
      double s = 0;
      double t = 0;
      for (int k = lane; k < length; k += WIDE_LANES) {
        double x = a[k] - b[k];
        double y = a[k + 1] - b[k + 1];
        s += x * x;
        t += y * y;
      }
      scratch[lane] = s;
      scratch[lane + 1] = t;
    }
    return Kernels.fold(scratch, 0);
  }

  @Override
  public void addToMomentum(float beta, float floor, float[] update, float[] momentum, int from) {
    float share = 1 - beta;
    for (int i = from; i < momentum.length; i++) {
      float value = beta * momentum[i] + share * update[i];
      momentum[i] = Math.abs(value) < floor ? 0 : value;
      update[i] = momentum[i];
    }
  }

  @Override
  public void mix(float share, float[] a, float[] b, float floor, float[] out, int from) {
    float rest = 1 - share;
    for (int i = from; i < out.length; i++) {
      float value = share * a[i] + rest * b[i];
      out[i] = Math.abs(value) < floor ? 0 : value;
    }
  }

  @Override
  public boolean allFinite(float[] a, int from, int to) {
    int carry = 0;
    for (int i = from; i < to; i++) {
      // The sign bit is set when the exponent is all ones
      carry |= (Float.floatToRawIntBits(a[i]) & EXPONENT) + 0x0080_0000;
    }
    return carry >= 0;
  }

  @Override
  public void squaredDistances(
      float[] a0, float[] a1, float[] b0, float[] b1, int from, int length, float[] scratch) {
    float d00 = squaredDistance(a0, from, b0, from, length, scratch);
    float d01 = squaredDistance(a0, from, b1, from, length, scratch);
    float d10 = squaredDistance(a1, from, b0, from, length, scratch);
    float d11 = squaredDistance(a1, from, b1, from, length, scratch);
    scratch[0] = d00;
    scratch[1] = d01;
    scratch[2] = d10;
    scratch[3] = d11;
  }

  @Override
  public void add(float[] a, int from, float[] out, int at, int length) {
    if (at == from) {
      // The JIT makes vectors of this loop, not of the one with two offsets
      for (int i = at; i < at + length; i++) {
        out[i] += a[i];
      }
      return;
    }
    for (int k = 0; k < length; k++) {
      out[at + k] += a[from + k];
    }
  }

  @Override
  public void add(
      float[] a, float[] b, float[] c, float[] d, int from, float[] out, int at, int length) {
    if (at == from) {
      for (int i = at; i < at + length; i++) {
        out[i] = out[i] + a[i] + b[i] + c[i] + d[i];
      }
      return;
    }
    for (int k = 0; k < length; k++) {
      int i = from + k;
      out[at + k] = out[at + k] + a[i] + b[i] + c[i] + d[i];
    }
  }

  @Override
  public void encode(float[] values, int from, int[] keys, int length) {
    for (int k = 0; k < length; k++) {
      keys[k] = Kernels.flip(Float.floatToRawIntBits(values[from + k]));
    }
  }

  @Override
  public void decode(int[] keys, float[] out, int at, int length) {
    for (int k = 0; k < length; k++) {
      out[at + k] = Kernels.value(keys[k]);
    }
  }

  @Override
  public void addDecoded(int[] keys, float[] out, int at, int length) {
    for (int k = 0; k < length; k++) {
      out[at + k] += Kernels.value(keys[k]);
    }
  }

  @Override
  public void compareExchange(int[] low, int[] high, int[] lowTags, int[] highTags, int length) {
    for (int k = 0; k < length; k++) {
      int a = low[k];
      int b = high[k];
      int tagA = lowTags[k];
      int tagB = highTags[k];
      int less = Math.min(a, b);
      // All ones where b is less, else 0: the JIT makes vectors of this, not of a choice
      int moved = less ^ a;
      int change = (tagA ^ tagB) & ((moved | (0 - moved)) >> 31);
      low[k] = less;
      high[k] = Math.max(a, b);
      lowTags[k] = tagA ^ change;
      highTags[k] = tagB ^ change;
    }
  }

  @Override
  public void keepNearer(float[] best, int[] candidates, float[] centre, int length) {
    for (int k = 0; k < length; k++) {
      float candidate = Kernels.value(candidates[k]);
      if (candidate - centre[k] < centre[k] - best[k]) {
        best[k] = candidate;
      }
    }
  }

  @Override
  public void passMiddle(
      int[] keys,
      int[] weights,
      float[] end,
      float[] half,
      float[] lower,
      float[] upper,
      int length) {
    for (int k = 0; k < length; k++) {
      float value = Kernels.value(keys[k]);
      lower[k] = end[k] < half[k] ? value : lower[k];
      upper[k] = end[k] <= half[k] ? value : upper[k];
      end[k] += Float.intBitsToFloat(weights[k]);
    }
  }

  @Override
  public void addInside(
      int[] keys, int[] weights, float[] end, float[] from, float[] to, float[] sum, int length) {
    for (int k = 0; k < length; k++) {
      float begin = Math.max(end[k], from[k]);
      end[k] += Float.intBitsToFloat(weights[k]);
      sum[k] += Kernels.value(keys[k]) * Math.max(Math.min(end[k], to[k]) - begin, 0);
    }
  }

  private static float square(float x) {
    return x * x;
  }
}
