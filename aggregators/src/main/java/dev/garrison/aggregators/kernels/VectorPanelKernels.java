package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.Kernels.LANES;

import java.util.Optional;
import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * With {@code jdk.incubator.vector}: what does not depend on the number of registers. A panel has
 * one strip of lanes after the other, each as wide as a vector.
 */
abstract class VectorPanelKernels implements PanelKernels {
  static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  static final VectorSpecies<Double> DOUBLES = DoubleVector.SPECIES_PREFERRED;
  static final int WIDTH = FLOATS.length();

  private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;
  private static final int TINY = Integer.MIN_VALUE + Float.floatToRawIntBits(0x1p-100f) - 1;
  private static final int STRIPS = LANES / WIDTH;
  private static final int STRIP = SIZE / STRIPS;

  /** Empty where vectors are too short, or the JVM would emulate fused multiply-adds. */
  static Optional<PanelKernels> forThisMachine() {
    if (FLOATS.vectorBitSize() == 512) {
      return Optional.of(new WidePanelKernels());
    }
    return FLOATS.vectorBitSize() == 256 && KernelChoice.fusesMultiplyAdd()
        ? Optional.of(new NarrowPanelKernels())
        : Optional.empty();
  }

  @Override
  public void pack(float[] row, int from, int length, float[] panel, int slot) {
    for (int k = 0; k < length; k += LANES) {
      int at = k * (ROWS / STRIPS) + slot * WIDTH;
      for (int strip = 0; strip < STRIPS; strip++) {
        FloatVector.fromArray(FLOATS, row, from + k + strip * WIDTH)
            .intoArray(panel, strip * STRIP + at);
      }
    }
  }

  @Override
  public void squaredDistances(float[] a, float[] b, int length, float[] scratch) {
    for (int strip = 0; strip < STRIPS; strip++) {
      sumLanes(a, b, strip * STRIP, strip * STRIP + length * ROWS / STRIPS, scratch, strip * WIDTH);
    }
    for (int lanes = LANES / 2; lanes > 0; lanes /= 2) {
      for (int first = 0; first < lanes; first += WIDTH) {
        fold(scratch, first, lanes);
      }
    }
  }

  /**
   * One vector of a level of {@link Kernels#fold}, for all pairs. Higher lanes get values that
   * nobody reads.
   */
  private static void fold(float[] scratch, int first, int lanes) {
    for (int at = first; at < ROWS * ROWS * LANES; at += LANES) {
      FloatVector.fromArray(FLOATS, scratch, at)
          .add(FloatVector.fromArray(FLOATS, scratch, at + lanes))
          .intoArray(scratch, at);
    }
  }

  /** Sums one strip of lanes for all 16 pairs, from the elements [from, to) of both panels. */
  abstract void sumLanes(float[] a, float[] b, int from, int to, float[] scratch, int lane);

  @Override
  public void spread(float[] row, int from, float[][] tiles, int slot) {
    for (int t = 0; t < tiles.length; t++) {
      float[] tile = tiles[t];
      for (int k = 0; k < columns(); k += WIDTH) {
        FloatVector.fromArray(FLOATS, row, from + t * columns() + k)
            .intoArray(tile, slot * columns() + k);
      }
    }
  }

  @Override
  public boolean hasNegativeZero(float[] row, int from, int length) {
    // The bits of −0 are the minimum of all integers
    IntVector minimum = IntVector.zero(INTS);
    for (int k = from; k < from + length; k += WIDTH) {
      minimum = FloatVector.fromArray(FLOATS, row, k).reinterpretAsInts().min(minimum);
    }
    return IntVector.zero(INTS).min(minimum).reduceLanes(VectorOperators.MIN) == Integer.MIN_VALUE;
  }

  @Override
  public boolean hasTiny(float[] row, int from, int length) {
    // Adding the maximum keeps the order of sizes, but makes 0 the greatest
    IntVector none = IntVector.broadcast(INTS, Integer.MAX_VALUE);
    IntVector minimum = none;
    for (int k = from; k < from + length; k += WIDTH) {
      minimum =
          FloatVector.fromArray(FLOATS, row, k)
              .reinterpretAsInts()
              .and(none)
              .add(none)
              .min(minimum);
    }
    return none.min(minimum).reduceLanes(VectorOperators.MIN) < TINY;
  }
}
