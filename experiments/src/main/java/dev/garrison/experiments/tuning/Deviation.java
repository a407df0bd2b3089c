package dev.garrison.experiments.tuning;

import java.util.Locale;

/** Measures a result against its reference. */
public final class Deviation {
  private Deviation() {}

  /**
   * Returns ‖actual − expected‖ / max(‖expected‖, floor); infinite if a value is not finite, or the
   * lengths differ.
   */
  public static double of(float[] expected, float[] actual, double floor) {
    if (expected.length != actual.length) {
      return Double.POSITIVE_INFINITY;
    }
    double error = 0;
    double norm = 0;
    for (int i = 0; i < expected.length; i++) {
      double difference = (double) actual[i] - expected[i];
      error += difference * difference;
      norm += (double) expected[i] * expected[i];
    }
    return Double.isFinite(error)
        ? Math.sqrt(error) / Math.max(Math.sqrt(norm), floor)
        : Double.POSITIVE_INFINITY;
  }

  /** The reason for a fallback, in words. */
  public static String text(double deviation) {
    return Double.isFinite(deviation)
        ? String.format(
            Locale.ROOT, "oneDNN's result is off by %.3g %% on this processor", 100 * deviation)
        : "oneDNN's result is not finite on this processor";
  }
}
