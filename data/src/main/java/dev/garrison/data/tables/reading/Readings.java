package dev.garrison.data.tables.reading;

/**
 * A cell's value under each of two conventions: decimal point and decimal comma, or day first and
 * month first. NaN where it has none.
 *
 * @param unit the currency or percent sign that the cell has, or empty
 */
public record Readings(double first, double second, String unit) {
  static final Readings NONE = of(Double.NaN);

  /** A value that does not depend on the convention. */
  public static Readings of(double value) {
    return new Readings(value, value, "");
  }

  public boolean isValid() {
    return !Double.isNaN(any());
  }

  public boolean isAmbiguous() {
    return first < second || first > second;
  }

  public double any() {
    return Double.isNaN(first) ? second : first;
  }
}
