package dev.garrison.data.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.data.cells.DurationUnit;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.function.BiConsumer;

/**
 * Reads the types, units and zones in the schema that Arrow's writers, such as pandas and Polars,
 * put into a footer. It is a FlatBuffer, laid out by Arrow's Message.fbs and Schema.fbs.
 */
final class ArrowSchema {

  private static final ImmutableList<DurationUnit> UNITS =
      ImmutableList.of(
          DurationUnit.SECONDS,
          DurationUnit.MILLISECONDS,
          DurationUnit.MICROSECONDS,
          DurationUnit.NANOSECONDS);

  private final ByteBuffer bytes;

  /** Takes the footer's text. Damage shows as an unchecked exception. */
  ArrowSchema(String base64) {
    bytes = ByteBuffer.wrap(Base64.getMimeDecoder().decode(base64)).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Hands over each top-level column's type, and its unit or zone if it has one, by name. */
  void read(
      BiConsumer<String, ArrowType> types,
      BiConsumer<String, DurationUnit> durations,
      BiConsumer<String, String> zones) {
    // The length comes first, and since Arrow 0.15 a marker before that
    int message = follow(bytes.getInt(0) == -1 ? 2 * Integer.BYTES : Integer.BYTES);
    int columns = follow(field(follow(field(message, 2)), 1));
    for (int k = 0; k < bytes.getInt(columns); k++) {
      int column = follow(columns + Integer.BYTES * (k + 1));
      int kind = field(column, 2) < 0 ? 0 : bytes.get(field(column, 2));
      String name = text(field(column, 0));
      ArrowType type = type(kind, column);
      types.accept(name, type);
      if (kind == ArrowType.DURATION) {
        durations.accept(name, UNITS.get(type.parameters().getOrDefault(0, 1)));
      } else if (kind == ArrowType.TIMESTAMP) {
        zones.accept(name, type.zone());
      }
    }
  }

  private ArrowType type(int kind, int column) {
    ImmutableMap.Builder<Integer, Integer> parameters = ImmutableMap.builder();
    ImmutableList<Integer> sizes = ArrowType.parameterSizes(kind);
    for (int k = 0; k < sizes.size(); k++) {
      int at = field(follow(field(column, 3)), k);
      if (at >= 0) {
        int value =
            switch (sizes.get(k)) {
              case Byte.BYTES -> bytes.get(at);
              case Short.BYTES -> bytes.getShort(at);
              default -> bytes.getInt(at);
            };
        parameters.put(k, value);
      }
    }
    String zone = kind == ArrowType.TIMESTAMP ? text(field(follow(field(column, 3)), 1)) : "";
    return new ArrowType(kind, parameters.buildOrThrow(), zone);
  }

  /** The position of a table's field; negative if it has its default value. */
  private int field(int table, int number) {
    int offsets = table - bytes.getInt(table);
    int entry = Short.BYTES * (2 + number);
    int offset = entry < bytes.getChar(offsets) ? bytes.getChar(offsets + entry) : 0;
    return offset == 0 ? -1 : table + offset;
  }

  private int follow(int reference) {
    return reference + bytes.getInt(reference);
  }

  private String text(int reference) {
    if (reference < 0) {
      return "";
    }
    int start = follow(reference);
    return new String(bytes.array(), start + Integer.BYTES, bytes.getInt(start), UTF_8);
  }
}
