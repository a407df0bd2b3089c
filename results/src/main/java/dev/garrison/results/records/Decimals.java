package dev.garrison.results.records;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Formats numbers. */
final class Decimals {
  private Decimals() {}

  /** With three decimals and no exponent. */
  static String thousandths(double value) {
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      return Double.toString(value);
    }
    return BigDecimal.valueOf(value).setScale(3, RoundingMode.HALF_EVEN).toPlainString();
  }
}
