package dev.garrison.data.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.data.parquet.ArrowType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Writes the footer's note from which pandas and Polars take time zones and the units of durations.
 * It is a FlatBuffer, laid out by Arrow's Message.fbs and Schema.fbs. Every field gets four bytes,
 * which keeps all of them aligned.
 */
final class ArrowSchemaWriter {
  static final String KEY = "ARROW:schema";
  private static final int VERSION_5 = 4;
  private static final int SCHEMA_MESSAGE = 1;

  /** Stands for a reference until {@link #link} sets it. */
  private static final int LINK = 0;

  /** The buffer, as little-endian words. Positions count words. */
  private final List<Integer> words = new ArrayList<>();

  private ArrowSchemaWriter() {}

  /** Returns the note for columns by name, in the map's order. */
  static String note(Map<String, ArrowType> columns) {
    return new ArrowSchemaWriter().write(columns);
  }

  private String write(Map<String, ArrowType> columns) {
    words.add(LINK);
    int message = table(0, Map.of(0, VERSION_5, 1, SCHEMA_MESSAGE, 2, LINK));
    int schema = table(message + 2, Map.of(1, LINK));
    int next = vector(schema + 1, columns.size());
    for (Map.Entry<String, ArrowType> column : columns.entrySet()) {
      column(next++, column.getKey(), column.getValue());
    }
    int length = Long.BYTES * ((words.size() + 1) / 2);
    // A marker and the length precede the message
    byte[] note = new byte[Long.BYTES + length];
    ByteBuffer bytes = littleEndian(note).putInt(-1).putInt(length);
    words.forEach(bytes::putInt);
    return Base64.getEncoder().encodeToString(note);
  }

  private void column(int reference, String name, ArrowType type) {
    // The fields are name, nullable, kind, type and children
    int column = table(reference, Map.of(0, LINK, 1, 1, 2, type.kind(), 3, LINK, 5, LINK));
    text(column, name);
    vector(column + 5, 0);
    if (type.zone().isEmpty()) {
      table(column + 3, type.parameters());
    } else {
      text(
          table(column + 3, Map.of(0, type.parameters().getOrDefault(0, 0), 1, LINK)) + 1,
          type.zone());
    }
  }

  /**
   * Appends the offsets of a table's fields, and then the table. Returns the position of field 0.
   */
  private int table(int reference, Map<Integer, Integer> fields) {
    int count = fields.isEmpty() ? 0 : Collections.max(fields.keySet()) + 1;
    byte[] layout = new byte[Short.BYTES * (2 + count)];
    ByteBuffer offsets = littleEndian(layout);
    offsets.putShort((short) offsets.capacity()).putShort((short) (Integer.BYTES * (1 + count)));
    for (int k = 0; k < count; k++) {
      offsets.putShort((short) (fields.containsKey(k) ? Integer.BYTES * (1 + k) : 0));
    }
    int start = words.size();
    append(layout);
    link(reference);
    words.add(Integer.BYTES * (words.size() - start));
    IntStream.range(0, count).forEach(k -> words.add(fields.getOrDefault(k, 0)));
    return words.size() - count;
  }

  /** Appends a vector of references, and returns the position of the first. */
  private int vector(int reference, int length) {
    link(reference);
    words.add(length);
    words.addAll(Collections.nCopies(length, LINK));
    return words.size() - length;
  }

  private void text(int reference, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    link(reference);
    words.add(bytes.length);
    append(bytes);
  }

  /** Appends bytes, and one to four zeros, since a string must end with one. */
  private void append(byte[] bytes) {
    ByteBuffer padded =
        littleEndian(Arrays.copyOf(bytes, Integer.BYTES * (bytes.length / Integer.BYTES + 1)));
    while (padded.hasRemaining()) {
      words.add(padded.getInt());
    }
  }

  /** Points a reference at what is appended next. */
  private void link(int reference) {
    words.set(reference, Integer.BYTES * (words.size() - reference));
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
