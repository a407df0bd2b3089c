package dev.garrison.experiments.privacy;

import static org.hipparchus.util.FastMath.exp;
import static org.hipparchus.util.FastMath.expm1;
import static org.hipparchus.util.FastMath.log;
import static org.hipparchus.util.FastMath.log1p;

import com.google.common.primitives.ImmutableDoubleArray;

/**
 * Rényi differential privacy of the sampled Gaussian mechanism. One use costs ρ(α) = log(A)/(α − 1)
 * at order α, where A = E[(1 + u)^α], u = q (exp(t/σ − 1/(2σ²)) − 1), and t is standard normal.
 *
 * <p>A − 1 is summed from positive terms in logarithms, so a tiny cost is never rounded to zero,
 * and a huge one does not overflow. The Python package's {@code accountant.py} does the same. Any
 * thread. Mironov, Talwar and Zhang 2019, arXiv 1908.10530.
 */
final class Renyi {
  /** Tenths up to 11, integers up to 64, and then eight orders per doubling up to 4,096. */
  static final ImmutableDoubleArray ORDERS = orders();

  /** Deviations beyond which the integrand is below 10⁻³⁰ of its peak. */
  static final double TAIL = 13;

  private Renyi() {}

  private static ImmutableDoubleArray orders() {
    ImmutableDoubleArray.Builder orders = ImmutableDoubleArray.builder();
    for (int tenths = 11; tenths < 110; tenths++) {
      orders.add(tenths / 10.0);
    }
    for (int order = 11;
        order <= 4096;
        order += order < 64 ? 1 : Integer.highestOneBit(order) / 8) {
      orders.add(order);
    }
    return orders.build();
  }

  /** Returns ρ(α), which is positive. */
  static double cost(double q, double sigma, double alpha) {
    if (q == 1) {
      return alpha / (2 * sigma * sigma);
    }
    double logExcess =
        alpha == Math.rint(alpha) ? binomialSum(q, sigma, (int) alpha) : integral(q, sigma, alpha);
    return logSum(0, logExcess) / (alpha - 1);
  }

  /** What is added to the sum of the costs to give ε (Canonne, Kamath and Steinke 2020). */
  static double conversion(double alpha, double delta) {
    return log1p(-1 / alpha) - log(delta * alpha) / (alpha - 1);
  }

  /** Returns log(A − 1) for an integer order. */
  static double binomialSum(double q, double sigma, int alpha) {
    double logOdds = log(q) - log1p(-q);
    double logProbability = alpha * log1p(-q) + log(alpha) + logOdds;
    double sum = Double.NEGATIVE_INFINITY;
    for (int k = 2; k <= alpha; k++) {
      logProbability += log((alpha - k + 1.0) / k) + logOdds;
      double exponent = k * (k - 1.0) / (2 * sigma * sigma);
      sum = logSum(sum, logProbability + exponent + log(-expm1(-exponent)));
    }
    return sum;
  }

  /**
   * Returns log(A − 1) by the trapezoidal rule. The integrand is analytic within πσ of the real
   * axis, so at this step the rule's error is below that of rounding.
   */
  static double integral(double q, double sigma, double alpha) {
    double step = Math.min(sigma, 1) / 4;
    int points = (int) ((Math.max(alpha, 2) / sigma + 2 * TAIL) / step);
    double sum = Double.NEGATIVE_INFINITY;
    for (int i = 0; i <= points; i++) {
      double t = i * step - TAIL;
      sum = logSum(sum, logRemainder(q, (t - 0.5 / sigma) / sigma, alpha) - t * t / 2);
    }
    return sum + log(step / Math.sqrt(2 * Math.PI));
  }

  /** Returns log((1 + u)^α − 1 − αu) for u = q (eˣ − 1). The term αu has mean zero. */
  private static double logRemainder(double q, double x, double alpha) {
    double logPower = alpha * logSum(log1p(-q), log(q) + x);
    if (logPower > 600) {
      return logPower;
    }
    double u = q * expm1(x);
    if (Math.abs(u) < 1e-4) {
      double series = 1 + (alpha - 2) * u / 3 * (1 + (alpha - 3) * u / 4);
      return log(alpha * (alpha - 1) / 2 * u * u * series);
    }
    return log(expm1(alpha * log1p(u)) - alpha * u);
  }

  static double logSum(double a, double b) {
    return Math.max(a, b) + log1p(exp(-Math.abs(a - b)));
  }
}
