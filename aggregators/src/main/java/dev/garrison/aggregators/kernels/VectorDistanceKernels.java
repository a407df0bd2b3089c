package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.FusedSums.LANES;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * With {@code jdk.incubator.vector}. A panel has one strip of lanes after the other, each as wide
 * as a vector. A piece of one strip stays in the first-level cache while those of other panels pass
 * by.
 */
final class VectorDistanceKernels implements DistanceKernels {
  private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  private static final int WIDTH = FLOATS.length();

  /** Nine sums and their operands fit into 16 registers. AVX-512 has 32 of them. */
  private static final int ROWS = WIDTH == 16 ? 4 : 3;

  private static final int ROW = ROWS * LANES;
  private static final int PANEL = ROWS * Segments.LENGTH;
  private static final int STRIPS = LANES / WIDTH;
  private static final int STRIP = PANEL / STRIPS;

  /**
   * Floats of a strip that one loop reads. Two such pieces fit into a first-level cache of 32 KB.
   */
  private static final int PIECE = 3072;

  /** The first sums. */
  private static final float[] ZEROS = new float[ROWS * ROW];

  @Override
  public int rows() {
    return ROWS;
  }

  @Override
  public void pack(float[][] rows, int first, int from, int length, float[] panels, int at) {
    // Memory delivers several rows at a time faster than one after the other
    float[] row0 = rows[first];
    float[] row1 = rows[Math.min(first + 1, rows.length - 1)];
    float[] row2 = rows[Math.min(first + 2, rows.length - 1)];
    float[] row3 = rows[Math.min(first + 3, rows.length - 1)];
    for (int k = 0; k < length / WIDTH; k++) {
      int source = from + k * WIDTH;
      int target = at + k % STRIPS * STRIP + k / STRIPS * ROWS * WIDTH;
      FloatVector.fromArray(FLOATS, row0, source).intoArray(panels, target);
      FloatVector.fromArray(FLOATS, row1, source).intoArray(panels, target + WIDTH);
      FloatVector.fromArray(FLOATS, row2, source).intoArray(panels, target + 2 * WIDTH);
      if (ROWS > 3) {
        FloatVector.fromArray(FLOATS, row3, source).intoArray(panels, target + 3 * WIDTH);
      }
    }
  }

  @Override
  public void sum(
      boolean direct,
      float[] panels,
      int origin,
      int a,
      int first,
      int end,
      int length,
      float[][] sums) {
    int used = ROWS * length / STRIPS;
    for (int strip = 0; strip < STRIPS; strip++) {
      int lane = strip * WIDTH;
      for (int done = 0; done < used; done += PIECE) {
        int from = origin + strip * STRIP + done;
        int piece = Math.min(PIECE, used - done);
        for (int b = first; b < end; b++) {
          float[] before = done == 0 ? ZEROS : sums[b];
          if (direct) {
            differences(panels, from + a * PANEL, from + b * PANEL, piece, before, sums[b], lane);
          } else {
            products(panels, from + a * PANEL, from + b * PANEL, piece, before, sums[b], lane);
          }
        }
      }
    }
  }

  private static void products(
      float[] panels, int a, int b, int length, float[] before, float[] sums, int lane) {
    FloatVector sum00 = FloatVector.fromArray(FLOATS, before, lane);
    FloatVector sum01 = FloatVector.fromArray(FLOATS, before, lane + LANES);
    FloatVector sum02 = FloatVector.fromArray(FLOATS, before, lane + 2 * LANES);
    FloatVector sum03 = ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * LANES) : sum00;
    FloatVector sum10 = FloatVector.fromArray(FLOATS, before, lane + ROW);
    FloatVector sum11 = FloatVector.fromArray(FLOATS, before, lane + ROW + LANES);
    FloatVector sum12 = FloatVector.fromArray(FLOATS, before, lane + ROW + 2 * LANES);
    FloatVector sum13 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + ROW + 3 * LANES) : sum00;
    FloatVector sum20 = FloatVector.fromArray(FLOATS, before, lane + 2 * ROW);
    FloatVector sum21 = FloatVector.fromArray(FLOATS, before, lane + 2 * ROW + LANES);
    FloatVector sum22 = FloatVector.fromArray(FLOATS, before, lane + 2 * ROW + 2 * LANES);
    FloatVector sum23 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 2 * ROW + 3 * LANES) : sum00;
    FloatVector sum30 = ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * ROW) : sum00;
    FloatVector sum31 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * ROW + LANES) : sum00;
    FloatVector sum32 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * ROW + 2 * LANES) : sum00;
    FloatVector sum33 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * ROW + 3 * LANES) : sum00;
    int gap = b - a;
    for (int k = a; k < a + length; k += ROWS * WIDTH) {
      FloatVector y0 = FloatVector.fromArray(FLOATS, panels, k + gap);
      FloatVector y1 = FloatVector.fromArray(FLOATS, panels, k + gap + WIDTH);
      FloatVector y2 = FloatVector.fromArray(FLOATS, panels, k + gap + 2 * WIDTH);
      FloatVector x0 = FloatVector.fromArray(FLOATS, panels, k);
      sum00 = x0.fma(y0, sum00);
      sum01 = x0.fma(y1, sum01);
      sum02 = x0.fma(y2, sum02);
      FloatVector x1 = FloatVector.fromArray(FLOATS, panels, k + WIDTH);
      sum10 = x1.fma(y0, sum10);
      sum11 = x1.fma(y1, sum11);
      sum12 = x1.fma(y2, sum12);
      FloatVector x2 = FloatVector.fromArray(FLOATS, panels, k + 2 * WIDTH);
      sum20 = x2.fma(y0, sum20);
      sum21 = x2.fma(y1, sum21);
      sum22 = x2.fma(y2, sum22);
      if (ROWS > 3) {
        FloatVector y3 = FloatVector.fromArray(FLOATS, panels, k + gap + 3 * WIDTH);
        FloatVector x3 = FloatVector.fromArray(FLOATS, panels, k + 3 * WIDTH);
        sum03 = x0.fma(y3, sum03);
        sum13 = x1.fma(y3, sum13);
        sum23 = x2.fma(y3, sum23);
        sum30 = x3.fma(y0, sum30);
        sum31 = x3.fma(y1, sum31);
        sum32 = x3.fma(y2, sum32);
        sum33 = x3.fma(y3, sum33);
      }
    }
    sum00.intoArray(sums, lane);
    sum01.intoArray(sums, lane + LANES);
    sum02.intoArray(sums, lane + 2 * LANES);
    sum10.intoArray(sums, lane + ROW);
    sum11.intoArray(sums, lane + ROW + LANES);
    sum12.intoArray(sums, lane + ROW + 2 * LANES);
    sum20.intoArray(sums, lane + 2 * ROW);
    sum21.intoArray(sums, lane + 2 * ROW + LANES);
    sum22.intoArray(sums, lane + 2 * ROW + 2 * LANES);
    if (ROWS > 3) {
      sum03.intoArray(sums, lane + 3 * LANES);
      sum13.intoArray(sums, lane + ROW + 3 * LANES);
      sum23.intoArray(sums, lane + 2 * ROW + 3 * LANES);
      sum30.intoArray(sums, lane + 3 * ROW);
      sum31.intoArray(sums, lane + 3 * ROW + LANES);
      sum32.intoArray(sums, lane + 3 * ROW + 2 * LANES);
      sum33.intoArray(sums, lane + 3 * ROW + 3 * LANES);
    }
  }

  private static void differences(
      float[] panels, int a, int b, int length, float[] before, float[] sums, int lane) {
    FloatVector sum00 = FloatVector.fromArray(FLOATS, before, lane);
    FloatVector sum01 = FloatVector.fromArray(FLOATS, before, lane + LANES);
    FloatVector sum02 = FloatVector.fromArray(FLOATS, before, lane + 2 * LANES);
    FloatVector sum03 = ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * LANES) : sum00;
    FloatVector sum10 = FloatVector.fromArray(FLOATS, before, lane + ROW);
    FloatVector sum11 = FloatVector.fromArray(FLOATS, before, lane + ROW + LANES);
    FloatVector sum12 = FloatVector.fromArray(FLOATS, before, lane + ROW + 2 * LANES);
    FloatVector sum13 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + ROW + 3 * LANES) : sum00;
    FloatVector sum20 = FloatVector.fromArray(FLOATS, before, lane + 2 * ROW);
    FloatVector sum21 = FloatVector.fromArray(FLOATS, before, lane + 2 * ROW + LANES);
    FloatVector sum22 = FloatVector.fromArray(FLOATS, before, lane + 2 * ROW + 2 * LANES);
    FloatVector sum23 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 2 * ROW + 3 * LANES) : sum00;
    FloatVector sum30 = ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * ROW) : sum00;
    FloatVector sum31 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * ROW + LANES) : sum00;
    FloatVector sum32 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * ROW + 2 * LANES) : sum00;
    FloatVector sum33 =
        ROWS > 3 ? FloatVector.fromArray(FLOATS, before, lane + 3 * ROW + 3 * LANES) : sum00;
    int gap = b - a;
    for (int k = a; k < a + length; k += ROWS * WIDTH) {
      FloatVector y0 = FloatVector.fromArray(FLOATS, panels, k + gap);
      FloatVector y1 = FloatVector.fromArray(FLOATS, panels, k + gap + WIDTH);
      FloatVector y2 = FloatVector.fromArray(FLOATS, panels, k + gap + 2 * WIDTH);
      FloatVector x0 = FloatVector.fromArray(FLOATS, panels, k);
      FloatVector off00 = x0.sub(y0);
      sum00 = off00.fma(off00, sum00);
      FloatVector off01 = x0.sub(y1);
      sum01 = off01.fma(off01, sum01);
      FloatVector off02 = x0.sub(y2);
      sum02 = off02.fma(off02, sum02);
      FloatVector x1 = FloatVector.fromArray(FLOATS, panels, k + WIDTH);
      FloatVector off10 = x1.sub(y0);
      sum10 = off10.fma(off10, sum10);
      FloatVector off11 = x1.sub(y1);
      sum11 = off11.fma(off11, sum11);
      FloatVector off12 = x1.sub(y2);
      sum12 = off12.fma(off12, sum12);
      FloatVector x2 = FloatVector.fromArray(FLOATS, panels, k + 2 * WIDTH);
      FloatVector off20 = x2.sub(y0);
      sum20 = off20.fma(off20, sum20);
      FloatVector off21 = x2.sub(y1);
      sum21 = off21.fma(off21, sum21);
      FloatVector off22 = x2.sub(y2);
      sum22 = off22.fma(off22, sum22);
      if (ROWS > 3) {
        FloatVector y3 = FloatVector.fromArray(FLOATS, panels, k + gap + 3 * WIDTH);
        FloatVector x3 = FloatVector.fromArray(FLOATS, panels, k + 3 * WIDTH);
        FloatVector off03 = x0.sub(y3);
        sum03 = off03.fma(off03, sum03);
        FloatVector off13 = x1.sub(y3);
        sum13 = off13.fma(off13, sum13);
        FloatVector off23 = x2.sub(y3);
        sum23 = off23.fma(off23, sum23);
        FloatVector off30 = x3.sub(y0);
        sum30 = off30.fma(off30, sum30);
        FloatVector off31 = x3.sub(y1);
        sum31 = off31.fma(off31, sum31);
        FloatVector off32 = x3.sub(y2);
        sum32 = off32.fma(off32, sum32);
        FloatVector off33 = x3.sub(y3);
        sum33 = off33.fma(off33, sum33);
      }
    }
    sum00.intoArray(sums, lane);
    sum01.intoArray(sums, lane + LANES);
    sum02.intoArray(sums, lane + 2 * LANES);
    sum10.intoArray(sums, lane + ROW);
    sum11.intoArray(sums, lane + ROW + LANES);
    sum12.intoArray(sums, lane + ROW + 2 * LANES);
    sum20.intoArray(sums, lane + 2 * ROW);
    sum21.intoArray(sums, lane + 2 * ROW + LANES);
    sum22.intoArray(sums, lane + 2 * ROW + 2 * LANES);
    if (ROWS > 3) {
      sum03.intoArray(sums, lane + 3 * LANES);
      sum13.intoArray(sums, lane + ROW + 3 * LANES);
      sum23.intoArray(sums, lane + 2 * ROW + 3 * LANES);
      sum30.intoArray(sums, lane + 3 * ROW);
      sum31.intoArray(sums, lane + 3 * ROW + LANES);
      sum32.intoArray(sums, lane + 3 * ROW + 2 * LANES);
      sum33.intoArray(sums, lane + 3 * ROW + 3 * LANES);
    }
  }
}
