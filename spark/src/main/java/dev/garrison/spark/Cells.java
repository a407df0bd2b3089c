package dev.garrison.spark;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Date;
import java.sql.Timestamp;
import java.util.Arrays;
import java.util.List;
import org.apache.spark.ml.linalg.SparseVector;
import org.apache.spark.ml.linalg.Vector;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;

/**
 * Encodes the values of an estimator's row with their types, alike in every time zone and version
 * of Java. Garrison's {@code BinaryCells} describes the bytes, and decodes them. Not thread-safe.
 */
final class Cells {
  private static final byte NULL = 0;
  private static final byte DOUBLE = 1;
  private static final byte LONG = 2;
  private static final byte STRING = 3;
  private static final byte DENSE = 4;
  private static final byte SPARSE = 5;
  private static final byte VECTOR_CELL = 6;

  private ByteBuffer bytes = ByteBuffer.allocate(256);

  /** Encodes the names and types of a table's columns. */
  static byte[] header(List<StructField> fields) {
    Cells cells = new Cells();
    fields.forEach(field -> cells.add(field.name()).add(columnType(field.dataType())));
    return cells.toBytes();
  }

  private static String columnType(DataType type) {
    if (type instanceof NumericType) {
      return "NUMBER";
    } else if (type.equals(DataTypes.NullType)) {
      return "UNKNOWN";
    }
    return holdsDates(type) ? "DATE" : "TEXT";
  }

  static boolean holdsDates(DataType type) {
    return type.typeName().matches("date|timestamp.*");
  }

  /** Decodes the first cell, which is a string. */
  static String firstString(ByteBuffer cells) {
    int start = cells.position() + 1;
    return StandardCharsets.UTF_8
        .decode(cells.slice(start + Integer.BYTES, cells.getInt(start)))
        .toString();
  }

  /** Appends the inputs, which are the first values of a row. */
  Cells addInputs(Row row, List<Feature> features) {
    for (int k = 0; k < features.size(); k++) {
      if (features.get(k).isSparse()) {
        addSparse(VECTOR_CELL, features.get(k).vectorIn(row, k).toSparse());
      } else if (features.get(k).isVector()) {
        addVector(features.get(k).vectorIn(row, k));
      } else {
        add(row.get(k));
      }
    }
    return this;
  }

  /** Appends a scalar, or null. */
  Cells add(Object value) {
    if (value == null) {
      begin(NULL, 0);
    } else if (value instanceof Long number) {
      begin(LONG, Long.BYTES).putLong(number);
    } else if (value instanceof Number number) {
      // A float counts by its shortest digits, as in Parquet
      boolean isFloat = value instanceof Float single && Float.isFinite(single);
      begin(DOUBLE, Double.BYTES)
          .putLong(
              Double.doubleToLongBits(
                  isFloat ? Double.parseDouble(text(value)) : number.doubleValue()));
    } else {
      byte[] text = text(value).getBytes(StandardCharsets.UTF_8);
      begin(STRING, Integer.BYTES + text.length).putInt(text.length).put(text);
    }
    return this;
  }

  private void addSparse(byte tag, SparseVector vector) {
    int count = vector.indices().length;
    begin(tag, 2 * Integer.BYTES + count * (Integer.BYTES + Double.BYTES))
        .putInt(vector.size())
        .putInt(count);
    for (int k = 0; k < count; k++) {
      bytes.putInt(vector.indices()[k]).putLong(Double.doubleToLongBits(vector.values()[k]));
    }
  }

  private void addVector(Vector vector) {
    if (vector instanceof SparseVector sparse) {
      addSparse(SPARSE, sparse);
    } else {
      begin(DENSE, Integer.BYTES + vector.size() * Double.BYTES).putInt(vector.size());
      for (double element : vector.toArray()) {
        bytes.putLong(Double.doubleToLongBits(element));
      }
    }
  }

  /** Writes a tag, and makes room for so many bytes after it. */
  private ByteBuffer begin(byte tag, int length) {
    if (bytes.remaining() <= length) {
      bytes = ByteBuffer.allocate(2 * bytes.capacity() + length).put(bytes.flip());
    }
    return bytes.put(tag);
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  /** Returns whether a decoded cell is null, empty or NaN. */
  static boolean isMissing(Object cell) {
    return cell == null || cell.equals("") || cell.equals(Double.NaN);
  }

  /** Formats a scalar as text. Returns an empty string for null or NaN. */
  static String text(Object value) {
    return switch (value) {
      case null -> "";
      case Double number -> number.isNaN() ? "" : NumberOutput.toString(number.doubleValue(), true);
      case Float number -> number.isNaN() ? "" : NumberOutput.toString(number.floatValue(), true);
      case Date date -> date.toLocalDate().toString();
      case Timestamp time -> time.toInstant().toString();
      default -> value.toString().replace('\0', ' ');
    };
  }
}
