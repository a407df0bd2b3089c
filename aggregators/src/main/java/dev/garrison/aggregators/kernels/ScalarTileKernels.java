package dev.garrison.aggregators.kernels;

import java.util.Optional;

/** The twin of the vector loops in plain Java. */
final class ScalarTileKernels implements TileKernels {
  private static final int COLUMNS = 64;
  private final Kernels plain;

  ScalarTileKernels(Kernels plain) {
    this.plain = plain;
  }

  @Override
  public Optional<PanelKernels> panels() {
    return Optional.empty();
  }

  @Override
  public Optional<DistanceKernels> distances() {
    return Optional.empty();
  }

  @Override
  public int origin(float[] scratch) {
    return 0;
  }

  @Override
  public int columns() {
    return COLUMNS;
  }

  @Override
  public void sum(float[] tile, int origin, int[] terms, int at) {
    for (int k = origin; k < origin + COLUMNS; k += 8) {
      float s0 = -0f;
      float s1 = -0f;
      float s2 = -0f;
      float s3 = -0f;
      float s4 = -0f;
      float s5 = -0f;
      float s6 = -0f;
      float s7 = -0f;
      for (int term : terms) {
        s0 += tile[term + k];
        s1 += tile[term + k + 1];
        s2 += tile[term + k + 2];
        s3 += tile[term + k + 3];
        s4 += tile[term + k + 4];
        s5 += tile[term + k + 5];
        s6 += tile[term + k + 6];
        s7 += tile[term + k + 7];
      }
      tile[at + k] = s0;
      tile[at + k + 1] = s1;
      tile[at + k + 2] = s2;
      tile[at + k + 3] = s3;
      tile[at + k + 4] = s4;
      tile[at + k + 5] = s5;
      tile[at + k + 6] = s6;
      tile[at + k + 7] = s7;
    }
  }

  @Override
  public void divide(float[] tile, int from, float n, float[] out, int at) {
    for (int k = 0; k < COLUMNS; k++) {
      out[at + k] = tile[from + k] / n;
    }
  }

  @Override
  public boolean encode(float[] tile, int from, int[] keys, int at) {
    for (int k = 0; k < COLUMNS; k++) {
      keys[at + k] = Kernels.flip(Float.floatToRawIntBits(tile[from + k]));
    }
    return plain.allFinite(tile, from, from + COLUMNS);
  }

  @Override
  public void divideKeys(int[] keys, float n, int length) {
    for (int k = 0; k < length; k++) {
      keys[k] = Kernels.flip(Float.floatToRawIntBits(Kernels.value(keys[k]) / n));
    }
  }

  @Override
  public void sortFour(int[][] wires, int first, int length) {
    compareExchange(wires[first], wires[first + 1], length);
    compareExchange(wires[first + 2], wires[first + 3], length);
    compareExchange(wires[first], wires[first + 2], length);
    compareExchange(wires[first + 1], wires[first + 3], length);
    compareExchange(wires[first + 1], wires[first + 2], length);
  }

  @Override
  public void mergeFours(int[][] wires, int low, int high, int length) {
    compareExchange(wires[low], wires[high], length);
    compareExchange(wires[low + 1], wires[high + 1], length);
    compareExchange(wires[low + 2], wires[high + 2], length);
    compareExchange(wires[low + 3], wires[high + 3], length);
    compareExchange(wires[low + 2], wires[high], length);
    compareExchange(wires[low + 3], wires[high + 1], length);
    compareExchange(wires[low + 1], wires[low + 2], length);
    compareExchange(wires[low + 3], wires[high], length);
    compareExchange(wires[high + 1], wires[high + 2], length);
  }

  @Override
  public void project(
      float[] row, int from, double[] centre, double[] reference, int length, double[] scratch) {
    for (int lane = 0; lane < Kernels.WIDE_LANES; lane++) {
      double square = 0;
      double product = 0;
      for (int k = lane; k < length; k += Kernels.WIDE_LANES) {
        double off = row[from + k] - centre[k];
        square += off * off;
        product += off * reference[k];
      }
      scratch[lane] = square;
      scratch[Kernels.WIDE_LANES + lane] = product;
    }
    scratch[0] = Kernels.fold(scratch, 0);
    scratch[1] = Kernels.fold(scratch, Kernels.WIDE_LANES);
  }

  @Override
  public int mark(float[] values, int from, int low, int high, int[] marks) {
    int above = 0;
    for (int lane = 0; lane < Kernels.LANES; lane++) {
      int word = 0;
      for (int k = lane; k < MARKED; k += Kernels.LANES) {
        int size = Float.floatToRawIntBits(values[from + k]) & Integer.MAX_VALUE;
        word = (word >>> 1) | (((low - size) ^ (high - size)) & Integer.MIN_VALUE);
        above += (high - size) >>> 31;
      }
      marks[lane] = word;
    }
    return above;
  }

  @Override
  public void keepAbove(float[] values, int size, int[] counts) {
    int kept = 0;
    int negative = 0;
    int equal = 0;
    for (int k = 0; k < values.length; k++) {
      int bits = Float.floatToRawIntBits(values[k]);
      int gap = size - (bits & Integer.MAX_VALUE);
      values[k] = Float.intBitsToFloat(bits & (gap >> 31));
      kept += gap >>> 31;
      negative += (bits & gap) >>> 31;
      equal += ((gap - 1) & ~gap) >>> 31;
    }
    counts[0] = kept;
    counts[1] = negative;
    counts[2] = equal;
  }

  @Override
  public void widen(float[] row, int from, double[] wide, int length) {
    for (int k = 0; k < length; k++) {
      wide[k] = row[from + k];
    }
  }

  @Override
  public void narrow(double[] wide, float[] out, int at, int length) {
    for (int k = 0; k < length; k++) {
      out[at + k] = (float) wide[k];
    }
  }

  private static void compareExchange(int[] low, int[] high, int length) {
    for (int k = 0; k < length; k++) {
      int a = low[k];
      int b = high[k];
      low[k] = Math.min(a, b);
      high[k] = Math.max(a, b);
    }
  }
}
