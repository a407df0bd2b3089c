package dev.garrison.runner.training;

import java.util.Locale;

/** Formats steps per second. */
final class Rates {
  private Rates() {}

  /** With at least three significant digits and one decimal, and no exponent. */
  static String text(double rate) {
    int decimals = rate > 0 && rate < 10 ? 2 - (int) Math.floor(Math.log10(rate)) : 1;
    return String.format(Locale.ROOT, "%." + decimals + "f", rate);
  }
}
