package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;

/** Adds vectors by their direction alone. Thread-safe. */
final class Directions {
  private Directions() {}

  /** out ← out + length·v/‖v‖; nothing happens if v is zero or not finite. */
  static void add(double length, float[] v, float[] out) {
    float factor = (float) (length / RowNorms.of(v));
    if (Float.isFinite(factor)) {
      Vectors.axpy(factor, v, out);
    }
  }
}
