package dev.garrison.data.tables.reading;

import dev.garrison.data.cells.DurationCell;
import java.math.BigDecimal;
import java.util.AbstractList;
import java.util.Arrays;

/**
 * A row's cells from a format that stores numbers as numbers. These need no guess about their
 * notation, and become text only on demand. One thread.
 */
public final class StoredCells extends AbstractList<String> {
  private static final double LARGEST_PLAIN = 1e15;
  private static final double SMALLEST_PLAIN = 1e-4;

  private final Object[] values;
  private final String[] texts;

  /**
   * Takes over values that are numbers, strings, durations, zoned times, or null for an empty cell.
   */
  public StoredCells(Object[] values) {
    this.values = values;
    texts = new String[values.length];
  }

  /** Cut off, or filled up with empty cells. */
  StoredCells resized(int width) {
    return new StoredCells(Arrays.copyOf(values, width));
  }

  /** NaN unless the cell is a finite number. */
  static double number(Object value) {
    return bare(value) instanceof Number number && Double.isFinite(number.doubleValue())
        ? number.doubleValue()
        : Double.NaN;
  }

  @Override
  public String get(int position) {
    if (texts[position] == null) {
      texts[position] = text(bare(values[position]));
    }
    return texts[position];
  }

  /** A cell as it was taken over. */
  Object value(int position) {
    return values[position];
  }

  private static Object bare(Object value) {
    return value instanceof DurationCell duration ? duration.amount() : value;
  }

  private static String text(Object value) {
    if (value instanceof Double number) {
      return ofDouble(number);
    } else if (value instanceof BigDecimal number) {
      return number.toPlainString();
    }
    return value == null ? "" : Words.tidy(value.toString());
  }

  private static String ofDouble(double number) {
    double size = Math.abs(number);
    if (Double.isNaN(number)) {
      return "";
    } else if (size < LARGEST_PLAIN && number == Math.rint(number)) {
      return Long.toString((long) number);
    }
    String text = Double.toString(number);
    return text.contains("E") && size >= SMALLEST_PLAIN && size < LARGEST_PLAIN
        ? new BigDecimal(text).stripTrailingZeros().toPlainString()
        : text;
  }

  @Override
  public int size() {
    return values.length;
  }
}
