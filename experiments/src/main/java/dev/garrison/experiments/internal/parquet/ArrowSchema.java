package dev.garrison.experiments.internal.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.internal.cells.DurationUnit;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.function.BiConsumer;

/**
 * Reads the units and zones in the schema that Arrow's writers, such as pandas and Polars, put into
 * a footer. It is a FlatBuffer, laid out by Arrow's Message.fbs and Schema.fbs.
 */
final class ArrowSchema {
  private static final int TIMESTAMP = 10;
  private static final int DURATION = 18;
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

  /** Hands over the top-level columns of durations and of zoned times, by name. */
  void read(BiConsumer<String, DurationUnit> durations, BiConsumer<String, String> zones) {
    // The length comes first, and since Arrow 0.15 a marker before that
    int message = follow(bytes.getInt(0) == -1 ? 2 * Integer.BYTES : Integer.BYTES);
    int columns = follow(field(follow(field(message, 2)), 1));
    for (int k = 0; k < bytes.getInt(columns); k++) {
      int column = follow(columns + Integer.BYTES * (k + 1));
      int kind = field(column, 2) < 0 ? 0 : bytes.get(field(column, 2));
      if (kind == DURATION) {
        int unit = field(follow(field(column, 3)), 0);
        durations.accept(text(field(column, 0)), UNITS.get(unit < 0 ? 1 : bytes.getShort(unit)));
      } else if (kind == TIMESTAMP) {
        zones.accept(text(field(column, 0)), text(field(follow(field(column, 3)), 1)));
      }
    }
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
