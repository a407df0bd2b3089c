package dev.garrison.attacks;

/**
 * Inverse Φ⁻¹ of the standard normal distribution function, for arguments not far in a tail.
 *
 * <p>Newton's method on the series {@code Φ(x) = 1/2 + φ(x) Σ_k x^(2k+1) / (1·3·5···(2k+1))}, whose
 * terms are all positive for x > 0, so nothing cancels. Φ is concave there: from 0 the iterates
 * rise to the root and never pass it, until rounding stops them. No table of coefficients, and the
 * same bits on every machine. Error: below 1e-13 for p in [0.001, 0.999], growing as {@code 2e-16 /
 * φ(x)} beyond. Cost: microseconds.
 */
public final class NormalQuantile {
  private static final double SQRT_TWO_PI = StrictMath.sqrt(2 * Math.PI);

  private NormalQuantile() {}

  /**
   * The x with Φ(x) = p.
   *
   * @throws IllegalArgumentException if p is not inside (0, 1)
   */
  public static double of(double p) {
    if (!(p > 0 && p < 1)) {
      throw new IllegalArgumentException("p: expected inside (0, 1), got " + p);
    }
    return p < 0.5 ? -upper(1 - p) : upper(p);
  }

  private static double upper(double p) {
    double x = 0;
    double next = step(x, p);
    while (next > x) {
      x = next;
      next = step(x, p);
    }
    return x;
  }

  private static double step(double x, double p) {
    double density = StrictMath.exp(-x * x / 2) / SQRT_TWO_PI;
    return x + (p - 0.5 - density * series(x)) / density;
  }

  private static double series(double x) {
    double sum = 0;
    double term = x;
    for (int odd = 3; sum + term > sum; odd += 2) {
      sum += term;
      term *= x * x / odd;
    }
    return sum;
  }
}
