package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.FusedSums.LANES;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * With {@code jdk.incubator.vector}. A panel has one strip of lanes after the other, each as wide
 * as a vector. One strip stays in the first-level cache while those of other panels pass by.
 *
 * <p>The loops run at least once. With a path around them, JDK 17 often spills the sums, at half
 * the speed.
 */
final class VectorDistanceKernels implements DistanceKernels {
  private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  private static final int WIDTH = FLOATS.length();
  private static final int STRIPS = LANES / WIDTH;
  private static final int STRIP = ROWS * Segments.LENGTH / STRIPS;

  /** Loaded after a loop. A zero from before it would hold a register, and sums would spill. */
  private static final float[] ZEROS = new float[WIDTH];

  @Override
  public void pack(float[] row, int from, int length, float[] panel, int slot) {
    for (int k = 0; k < length / LANES; k++) {
      for (int strip = 0; strip < STRIPS; strip++) {
        FloatVector.fromArray(FLOATS, row, from + k * LANES + strip * WIDTH)
            .intoArray(panel, strip * STRIP + (k * ROWS + slot) * WIDTH);
      }
    }
  }

  @Override
  public void sum(
      boolean direct, float[] a, float[][] panels, int first, int end, int length, float[][] sums) {
    for (int strip = 0; strip < STRIPS; strip++) {
      int from = strip * STRIP;
      int to = from + ROWS * length / STRIPS;
      for (int b = first; b < end; b++) {
        if (direct) {
          differences(a, panels[b], from, to, sums[b], strip * WIDTH);
        } else {
          products(a, panels[b], from, to, sums[b], strip * WIDTH);
        }
      }
    }
  }

  private static void products(float[] a, float[] b, int from, int to, float[] sums, int lane) {
    FloatVector zero = FloatVector.zero(FLOATS);
    FloatVector sum00 = zero;
    FloatVector sum01 = zero;
    FloatVector sum02 = zero;
    FloatVector sum10 = zero;
    FloatVector sum11 = zero;
    FloatVector sum12 = zero;
    FloatVector sum20 = zero;
    FloatVector sum21 = zero;
    FloatVector sum22 = zero;
    int k = from;
    do {
      FloatVector y0 = FloatVector.fromArray(FLOATS, b, k);
      FloatVector y1 = FloatVector.fromArray(FLOATS, b, k + WIDTH);
      FloatVector y2 = FloatVector.fromArray(FLOATS, b, k + 2 * WIDTH);
      FloatVector x0 = FloatVector.fromArray(FLOATS, a, k);
      sum00 = x0.fma(y0, sum00);
      sum01 = x0.fma(y1, sum01);
      sum02 = x0.fma(y2, sum02);
      FloatVector x1 = FloatVector.fromArray(FLOATS, a, k + WIDTH);
      sum10 = x1.fma(y0, sum10);
      sum11 = x1.fma(y1, sum11);
      sum12 = x1.fma(y2, sum12);
      FloatVector x2 = FloatVector.fromArray(FLOATS, a, k + 2 * WIDTH);
      sum20 = x2.fma(y0, sum20);
      sum21 = x2.fma(y1, sum21);
      sum22 = x2.fma(y2, sum22);
      k += ROWS * WIDTH;
    } while (k < to);
    FloatVector none = FloatVector.fromArray(FLOATS, ZEROS, 0);
    none.add(sum00).intoArray(sums, lane);
    none.add(sum01).intoArray(sums, lane + LANES);
    none.add(sum02).intoArray(sums, lane + 2 * LANES);
    none.add(sum10).intoArray(sums, lane + 3 * LANES);
    none.add(sum11).intoArray(sums, lane + 4 * LANES);
    none.add(sum12).intoArray(sums, lane + 5 * LANES);
    none.add(sum20).intoArray(sums, lane + 6 * LANES);
    none.add(sum21).intoArray(sums, lane + 7 * LANES);
    none.add(sum22).intoArray(sums, lane + 8 * LANES);
  }

  private static void differences(float[] a, float[] b, int from, int to, float[] sums, int lane) {
    FloatVector zero = FloatVector.zero(FLOATS);
    FloatVector sum00 = zero;
    FloatVector sum01 = zero;
    FloatVector sum02 = zero;
    FloatVector sum10 = zero;
    FloatVector sum11 = zero;
    FloatVector sum12 = zero;
    FloatVector sum20 = zero;
    FloatVector sum21 = zero;
    FloatVector sum22 = zero;
    int k = from;
    do {
      FloatVector y0 = FloatVector.fromArray(FLOATS, b, k);
      FloatVector y1 = FloatVector.fromArray(FLOATS, b, k + WIDTH);
      FloatVector y2 = FloatVector.fromArray(FLOATS, b, k + 2 * WIDTH);
      FloatVector x0 = FloatVector.fromArray(FLOATS, a, k);
      FloatVector off00 = x0.sub(y0);
      sum00 = off00.fma(off00, sum00);
      FloatVector off01 = x0.sub(y1);
      sum01 = off01.fma(off01, sum01);
      FloatVector off02 = x0.sub(y2);
      sum02 = off02.fma(off02, sum02);
      FloatVector x1 = FloatVector.fromArray(FLOATS, a, k + WIDTH);
      FloatVector off10 = x1.sub(y0);
      sum10 = off10.fma(off10, sum10);
      FloatVector off11 = x1.sub(y1);
      sum11 = off11.fma(off11, sum11);
      FloatVector off12 = x1.sub(y2);
      sum12 = off12.fma(off12, sum12);
      FloatVector x2 = FloatVector.fromArray(FLOATS, a, k + 2 * WIDTH);
      FloatVector off20 = x2.sub(y0);
      sum20 = off20.fma(off20, sum20);
      FloatVector off21 = x2.sub(y1);
      sum21 = off21.fma(off21, sum21);
      FloatVector off22 = x2.sub(y2);
      sum22 = off22.fma(off22, sum22);
      k += ROWS * WIDTH;
    } while (k < to);
    FloatVector none = FloatVector.fromArray(FLOATS, ZEROS, 0);
    none.add(sum00).intoArray(sums, lane);
    none.add(sum01).intoArray(sums, lane + LANES);
    none.add(sum02).intoArray(sums, lane + 2 * LANES);
    none.add(sum10).intoArray(sums, lane + 3 * LANES);
    none.add(sum11).intoArray(sums, lane + 4 * LANES);
    none.add(sum12).intoArray(sums, lane + 5 * LANES);
    none.add(sum20).intoArray(sums, lane + 6 * LANES);
    none.add(sum21).intoArray(sums, lane + 7 * LANES);
    none.add(sum22).intoArray(sums, lane + 8 * LANES);
  }
}
