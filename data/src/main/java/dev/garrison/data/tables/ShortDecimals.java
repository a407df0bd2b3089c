package dev.garrison.data.tables;

/**
 * Reads the commonest numbers in one pass. If the digits and the power of ten are both exact
 * doubles, their quotient is rounded once, and so has the bits of {@link Double#parseDouble}
 * (Clinger, How to read floating point numbers accurately, 1990).
 */
final class ShortDecimals {
  private static final long LARGEST_EXACT = 1L << 53;
  private static final double[] POWERS = {
    1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16,
    1e17, 1e18, 1e19, 1e20, 1e21, 1e22
  };

  private ShortDecimals() {}

  /** A number like -12.5 without an exponent; NaN for any other text, and for too many digits. */
  static double parse(String text) {
    int end = text.length();
    boolean negative = end > 0 && text.charAt(0) == '-';
    int start = negative ? 1 : 0;
    int point = -1;
    long digits = 0;
    for (int k = start; k < end; k++) {
      char c = text.charAt(k);
      if (c >= '0' && c <= '9' && digits <= LARGEST_EXACT) {
        digits = 10 * digits + (c - '0');
      } else if (c == '.' && point < 0) {
        point = k;
      } else {
        return Double.NaN;
      }
    }
    int decimals = point < 0 ? 0 : end - point - 1;
    if (end - start == (point < 0 ? 0 : 1) || digits > LARGEST_EXACT || decimals >= POWERS.length) {
      return Double.NaN;
    }
    double value = (double) digits / POWERS[decimals];
    return negative ? -value : value;
  }
}
