package dev.garrison.spark;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.sql.Date;
import java.sql.Timestamp;
import java.util.List;
import org.apache.spark.ml.linalg.Vector;
import org.apache.spark.sql.Row;

/** Spells the values of an estimator's table, alike in every time zone and version of Java. */
final class Cells {
  /** Java reads longer numbers by slow arithmetic, and a model sees only floats. */
  private static final int DIGITS = 15;

  private Cells() {}

  /** The cells of a row of these features and a label, with one for each element of a vector. */
  static String text(Row row, List<Feature> features) {
    StringBuilder text = new StringBuilder(256);
    for (int k = 0; k < features.size(); k++) {
      if (features.get(k).isVector()) {
        for (double element : features.get(k).whole((Vector) row.get(k)).toArray()) {
          text.append(number(element)).append(ShardRow.BETWEEN);
        }
      } else {
        text.append(text(row.get(k))).append(ShardRow.BETWEEN);
      }
    }
    return text.append(text(row.get(features.size()))).toString();
  }

  /** Of a plain value; empty if it is missing. */
  static String text(Object value) {
    if (value instanceof Double number) {
      return number(number);
    } else if (value instanceof Float number) {
      return number.isNaN() ? "" : NumberOutput.toString(number.floatValue(), true);
    } else if (value instanceof Date date) {
      return date.toLocalDate().toString();
    } else if (value instanceof Timestamp time) {
      return time.toInstant().toString();
    }
    return value == null ? "" : value.toString().replace(ShardRow.BETWEEN, " ");
  }

  private static String number(double value) {
    if (!Double.isFinite(value)) {
      return Double.isNaN(value) ? "" : Double.toString(value);
    }
    String text = NumberOutput.toString(value, true);
    int first = 0;
    while (first < text.length() && text.charAt(first) < '1') {
      first++;
    }
    int cut = first + DIGITS + (text.indexOf('.') > first ? 1 : 0);
    int exponent = text.indexOf('E');
    int end = exponent < 0 ? text.length() : exponent;
    return cut < end ? text.substring(0, cut) + text.substring(end) : text;
  }
}
