package dev.garrison.experiments.privacy;

import dev.garrison.core.UserException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/**
 * The ranges of the privacy settings, within which neither the noise nor its cost underflows. Each
 * check returns its argument or throws a {@link UserException}. Any thread.
 */
public final class PrivacyBounds {
  static final double LEAST_NOISE = 0.1;
  static final double MOST_NOISE = 1e4;

  private PrivacyBounds() {}

  /** Checks the probability q with which a row is sampled. */
  public static double rate(double value) {
    return within("rate", value, 1e-6, 1);
  }

  /** Checks the noise multiplier σ. */
  public static double noise(double value) {
    return within("noise", value, LEAST_NOISE, MOST_NOISE);
  }

  /** Checks the norm C to which an example's gradient is clipped. */
  public static double clip(double value) {
    return within("clip", value, 1e-6, 1e6);
  }

  /** Checks a wanted ε. */
  public static double epsilon(double value) {
    return within("epsilon", value, 0.01, 1000);
  }

  /** Checks δ. */
  public static double delta(double value) {
    return within("delta", value, 1e-18, 0.1);
  }

  /** Writes a setting as a user would, like {@code 3} or {@code 1e-5}. */
  public static String text(double value) {
    if (!Double.isFinite(value)) {
      return Double.toString(value);
    }
    return value != 0 && (Math.abs(value) < 1e-3 || Math.abs(value) >= 1e7)
        ? Double.toString(value).replace(".0E", "E").toLowerCase(Locale.ROOT)
        : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  /** Rounds up to five significant digits, which is the safe side for both ε and σ. */
  public static double roundedUp(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(5, RoundingMode.CEILING)).doubleValue();
  }

  private static double within(String name, double value, double least, double most) {
    if (!(value >= least && value <= most)) {
      throw new UserException(
          "%s: expected a number from %s to %s, got %s"
              .formatted(name, text(least), text(most), text(value)));
    }
    return value;
  }
}
