package dev.garrison.data.tables;

/**
 * A cell's value under each of two conventions: decimal point and decimal comma, or day first and
 * month first. NaN where it has none.
 *
 * @param unit the currency or percent sign that the cell has, or empty
 */
record Readings(double first, double second, String unit) {
  static final Readings NONE = of(Double.NaN);

  /** A value that does not depend on the convention. */
  static Readings of(double value) {
    return new Readings(value, value, "");
  }

  boolean isValid() {
    return !Double.isNaN(any());
  }

  boolean isAmbiguous() {
    return first < second || first > second;
  }

  double any() {
    return Double.isNaN(first) ? second : first;
  }
}
