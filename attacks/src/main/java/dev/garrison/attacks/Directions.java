package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;

/** Adds vectors by their direction alone. One thread at a time. */
final class Directions {
  private final RowNorms norms = new RowNorms();

  /** out ← out + length·v/‖v‖; nothing happens if v is zero or not finite. */
  void add(double length, float[] v, float[] out) {
    norms.compute(new float[][] {v});
    float factor = (float) (length / Math.sqrt(norms.squared(0)));
    if (Float.isFinite(factor)) {
      Vectors.axpy(factor, v, out);
    }
  }
}
