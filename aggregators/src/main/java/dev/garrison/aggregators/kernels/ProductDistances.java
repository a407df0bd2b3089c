package dev.garrison.aggregators.kernels;

/**
 * A segment's squared distance as ‖a‖² + ‖b‖² − 2⟨a, b⟩, which takes one fused operation for each
 * term instead of three.
 *
 * <p>Each sum rounds at most 132 times, so the error is below 2⁻¹⁵·(‖a‖² + ‖b‖²). The result is
 * used only if it is at least an eighth of that sum, and nothing overflows or underflows. Its
 * relative error is then below 2⁻¹², and about 2⁻²³ on random rows. Other pairs are measured
 * directly. A distance depends on its own two rows alone, so no third one can spoil it. Any thread.
 */
final class ProductDistances {
  /** With fewer rows, reading them takes longer than the arithmetic. */
  static final int MINIMUM_ROWS = 32;

  /** Shorter segments are measured directly. */
  static final int MINIMUM_LENGTH = 512;

  private static final double SMALLEST_NORMS = 0x1p-90;
  private static final double LARGEST_NORMS = 0x1p120;

  private ProductDistances() {}

  /**
   * Returns NaN if the pair must be measured directly.
   *
   * @param norms ‖a‖² + ‖b‖²
   */
  static float squared(double norms, float product) {
    double squared = norms - 2.0 * product;
    return isInRange(norms) && squared >= norms / 8 ? (float) squared : Float.NaN;
  }

  /** Whether a directly measured distance proves that the product would not be used. */
  static boolean isFinal(double norms, float direct) {
    return !isInRange(norms) || direct < norms * (0.99 / 8);
  }

  private static boolean isInRange(double norms) {
    return norms >= SMALLEST_NORMS && norms <= LARGEST_NORMS;
  }

  /** Measures one pair, in whichever way is accurate. */
  static float measure(float[] a, float[] b, double norms, int from, int length, float[] scratch) {
    float squared = squared(norms, FusedSums.product(a, b, from, length, scratch));
    return Float.isNaN(squared) ? FusedSums.squaredDistance(a, b, from, length, scratch) : squared;
  }
}
