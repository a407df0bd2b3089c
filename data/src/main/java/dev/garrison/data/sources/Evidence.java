package dev.garrison.data.sources;

import com.google.common.primitives.Doubles;
import com.google.errorprone.annotations.FormatMethod;
import dev.garrison.core.text.Escape;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.Locale;

/**
 * The result of one check of one source.
 *
 * @param strength in standard errors, which allow for the source's size and for how much sources
 *     differ
 * @param text a clause with the figures
 */
record Evidence(Diagnosis diagnosis, double strength, String text) {
  static final Comparator<Evidence> GRAVEST_FIRST =
      Comparator.comparing(Evidence::diagnosis).thenComparingDouble(found -> -found.strength());

  @FormatMethod
  static Evidence of(Diagnosis diagnosis, double strength, String format, Object... values) {
    return new Evidence(diagnosis, strength, String.format(Locale.ROOT, format, values));
  }

  boolean standsOut() {
    return diagnosis.isFault() || diagnosis == Diagnosis.DIFFERS;
  }

  /** Formats a positive factor with two significant digits. */
  static String rounded(double factor) {
    double finite = Doubles.constrainToRange(factor, Double.MIN_NORMAL, Double.MAX_VALUE);
    return Escape.excerpt(
        new BigDecimal(finite, new MathContext(2)).stripTrailingZeros().toPlainString());
  }
}
