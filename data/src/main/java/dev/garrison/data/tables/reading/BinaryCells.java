package dev.garrison.data.tables.reading;

import com.google.common.base.Preconditions;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.garrison.data.parquet.ColumnType;
import dev.garrison.data.sparse.VectorCell;
import dev.garrison.experiments.schema.TableLimits;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decodes the typed cells that Spark's estimators write with {@code dev.garrison.spark.Cells}.
 *
 * <p>A value is a tag, followed by nothing, a double, a long, a string, or a vector, which fills a
 * cell for each element. A string is its length and its UTF-8. A dense vector is its size and its
 * doubles. A sparse one is its size, a count, and so many indices, each with its double. All is
 * big-endian.
 */
public final class BinaryCells {
  private static final byte NULL = 0;
  private static final byte DOUBLE = 1;
  private static final byte LONG = 2;
  private static final byte STRING = 3;
  private static final byte DENSE = 4;
  private static final byte SPARSE = 5;

  /** A sparse vector that stays one cell. */
  private static final byte VECTOR_CELL = 6;

  private BinaryCells() {}

  /** Decodes the rest of a buffer into numbers, strings, sparse vectors and nulls. */
  public static Object[] decode(ByteBuffer row) {
    List<Object> cells = new ArrayList<>(row.remaining() / Double.BYTES + 1);
    while (row.hasRemaining()) {
      switch (row.get()) {
        case NULL -> cells.add(null);
        case DOUBLE -> cells.add(row.getDouble());
        case LONG -> cells.add(row.getLong());
        case STRING -> {
          byte[] text = new byte[count(row, row.remaining())];
          row.get(text);
          cells.add(new String(text, StandardCharsets.UTF_8));
        }
        case DENSE -> {
          for (int left = row.getInt(); left > 0; left--) {
            cells.add(row.getDouble());
          }
        }
        case SPARSE -> {
          int first = cells.size();
          cells.addAll(Collections.nCopies(count(row, 2 * TableLimits.COLUMNS - first), 0.0));
          for (int left = row.getInt(); left > 0; left--) {
            cells.set(first + count(row, cells.size() - first - 1), row.getDouble());
          }
        }
        case VECTOR_CELL -> cells.add(vectorCell(row));
        default -> throw new IllegalArgumentException("a cell has an unknown type");
      }
    }
    return cells.toArray();
  }

  private static VectorCell vectorCell(ByteBuffer row) {
    int size = row.getInt();
    int[] indices = new int[count(row, row.remaining())];
    double[] values = new double[indices.length];
    for (int k = 0; k < indices.length; k++) {
      indices[k] = count(row, size - 1);
      values[k] = row.getDouble();
    }
    return new VectorCell(size, indices, values);
  }

  private static int count(ByteBuffer row, int max) {
    int count = row.getInt();
    Preconditions.checkArgument(count >= 0 && count <= max, "a count is out of range");
    return count;
  }

  /**
   * Returns a table of encoded rows.
   *
   * @param header has each column's name, followed by its {@link ColumnType}
   * @param rows gives each row, and then null
   */
  public static TypedRows table(String name, ByteBuffer header, Supplier<ByteBuffer> rows) {
    List<List<String>> columns =
        Lists.partition(Stream.of(decode(header)).map(String::valueOf).toList(), 2);
    return new TypedRows(
        name,
        columns.stream().map(column -> column.get(0)).toList(),
        columns.stream().map(column -> ColumnType.valueOf(Iterables.getLast(column))).toList(),
        () -> {
          ByteBuffer row = rows.get();
          return row == null ? null : decode(row);
        });
  }

  /**
   * Reads a number with a decimal point, a period, or a date as days since 1970; else gives NaN.
   */
  public static double time(String cell, boolean monthFirst) {
    Readings number = Dates.numberOrPeriod(Words.tidy(cell));
    Readings date = number.isValid() ? Readings.of(number.any()) : Dates.read(Words.tidy(cell));
    return monthFirst ? date.second() : date.first();
  }

  /** Returns whether strings are dates, unless they are missing. Some must be dates. */
  public static boolean areDates(List<String> cells) {
    List<String> present =
        cells.stream().map(Words::tidy).filter(cell -> !MissingValues.amongNumbers(cell)).toList();
    return !present.isEmpty()
        && present.stream()
            .allMatch(cell -> !Numbers.read(cell).isValid() && Dates.read(cell).isValid());
  }

  /** Returns a string as a table's reader sees it, which is without padding. */
  public static String normalize(String cell) {
    return Words.tidy(cell);
  }
}
