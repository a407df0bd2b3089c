package dev.garrison.data.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import dev.garrison.data.cells.DurationCell;
import dev.garrison.data.cells.DurationUnit;
import dev.garrison.data.cells.IsoDates;
import dev.garrison.data.cells.ZonedCell;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.Type;

/**
 * Gives a column's stored values their meaning. Older writers state it as a converted type, and
 * newer ones as a logical type.
 *
 * @param value reads the current value as a Double, a Long, a BigDecimal, a String, or a cell with
 *     its unit or zone
 */
record Decoder(ColumnType type, Function<ColumnReader, Object> value) {
  private static final long JULIAN_DAY_OF_1970 = 2_440_588;

  /** The largest power of ten that a double holds exactly. */
  private static final double EXACT_POWER = 1e22;

  private static final int LARGEST_SCALE = 1000;

  static Decoder of(SchemaElement column, WriterNotes notes) {
    LogicalType logical = column.isSetLogicalType() ? column.getLogicalType() : new LogicalType();
    ConvertedType converted = column.getConverted_type();
    Type stored = column.getType();
    if (stored == null
        || column.getNum_children() > 0
        || column.getRepetition_type() == FieldRepetitionType.REPEATED
        || logical.isSetGEOMETRY()
        || logical.isSetGEOGRAPHY()) {
      return new Decoder(ColumnType.NESTED, in -> "");
    } else if (converted == ConvertedType.INTERVAL) {
      return number(in -> interval(littleEndian(in)));
    } else if (logical.isSetUNKNOWN()) {
      return new Decoder(ColumnType.UNKNOWN, in -> "");
    } else if (logical.isSetDECIMAL() || converted == ConvertedType.DECIMAL) {
      return decimal(
          stored, logical.isSetDECIMAL() ? logical.getDECIMAL().getScale() : column.getScale());
    } else if (logical.isSetDATE() || converted == ConvertedType.DATE) {
      return new Decoder(ColumnType.DATE, in -> LocalDate.ofEpochDay(in.getInteger()).toString());
    } else if (logical.isSetTIMESTAMP()) {
      return timestamp(
          unit(logical.getTIMESTAMP().getUnit()),
          logical.getTIMESTAMP().isIsAdjustedToUTC(),
          notes.zone(column.getName()));
    } else if (converted == ConvertedType.TIMESTAMP_MILLIS
        || converted == ConvertedType.TIMESTAMP_MICROS) {
      return timestamp(
          converted == ConvertedType.TIMESTAMP_MILLIS ? ChronoUnit.MILLIS : ChronoUnit.MICROS,
          true,
          notes.zone(column.getName()));
    } else if (logical.isSetTIME()) {
      return time(unit(logical.getTIME().getUnit()));
    } else if (converted == ConvertedType.TIME_MILLIS || converted == ConvertedType.TIME_MICROS) {
      return time(stored == Type.INT32 ? ChronoUnit.MILLIS : ChronoUnit.MICROS);
    } else if (logical.isSetFLOAT16()) {
      return number(in -> (double) Float.float16ToFloat(littleEndian(in).getShort()));
    } else if (logical.isSetUUID()) {
      return new Decoder(ColumnType.TEXT, in -> uuid(ByteBuffer.wrap(in.getBinary().getBytes())));
    } else if (stored == Type.INT96) {
      Optional<ZoneId> zone = notes.zone(column.getName());
      return new Decoder(ColumnType.DATE, in -> time(julian(littleEndian(in)), true, zone));
    } else if (stored == Type.INT64 && notes.duration(column.getName()).isPresent()) {
      DurationUnit unit = notes.duration(column.getName()).get();
      return number(in -> new DurationCell(in.getLong(), unit, DurationCell.Source.STATED));
    }
    return plain(
        stored,
        converted == ConvertedType.UINT_32
            || converted == ConvertedType.UINT_64
            || (logical.isSetINTEGER() && !logical.getINTEGER().isIsSigned()));
  }

  private static Decoder plain(Type stored, boolean unsigned) {
    return switch (stored) {
      case BOOLEAN -> new Decoder(ColumnType.TEXT, in -> Boolean.toString(in.getBoolean()));
      case INT32 ->
          number(in -> unsigned ? Integer.toUnsignedLong(in.getInteger()) : (long) in.getInteger());
      case INT64 ->
          unsigned
              ? number(in -> new BigDecimal(Long.toUnsignedString(in.getLong())))
              : number(ColumnReader::getLong);

      case FLOAT -> number(in -> widened(in.getFloat()));
      case DOUBLE -> number(ColumnReader::getDouble);
      default -> new Decoder(ColumnType.TEXT, in -> text(in.getBinary().getBytesUnsafe()));
    };
  }

  private static Decoder number(Function<ColumnReader, Object> value) {
    return new Decoder(ColumnType.NUMBER, value);
  }

  private static Decoder decimal(Type stored, int scale) {
    Objects.checkIndex(scale, LARGEST_SCALE);
    return switch (stored) {
      case INT32 -> number(in -> BigDecimal.valueOf(in.getInteger(), scale));
      case INT64 -> number(in -> BigDecimal.valueOf(in.getLong(), scale));
      default -> number(in -> new BigDecimal(new BigInteger(in.getBinary().getBytes()), scale));
    };
  }

  /**
   * The double with the fewest decimals that gives this float, as a CSV export has it.
   * Float.toString would do, but its digits differ between versions of Java.
   */
  private static double widened(float value) {
    for (double power = 1; power <= EXACT_POWER; power *= 10) {
      double rounded = Math.rint(value * power) / power;
      if ((float) rounded == value) {
        return rounded;
      }
    }
    return value;
  }

  private static ChronoUnit unit(TimeUnit unit) {
    return unit.isSetMILLIS()
        ? ChronoUnit.MILLIS
        : unit.isSetMICROS() ? ChronoUnit.MICROS : ChronoUnit.NANOS;
  }

  private static Decoder timestamp(ChronoUnit unit, boolean utc, Optional<ZoneId> zone) {
    LocalDateTime epoch = LocalDate.EPOCH.atStartOfDay();
    return new Decoder(ColumnType.DATE, in -> time(epoch.plus(in.getLong(), unit), utc, zone));
  }

  private static Object time(LocalDateTime time, boolean utc, Optional<ZoneId> zone) {
    String text = IsoDates.of(time, utc);
    return utc && zone.isPresent()
        ? new ZonedCell(text, zone.get().getRules().getOffset(time.toInstant(ZoneOffset.UTC)))
        : text;
  }

  /** fastparquet stores durations as times of day, so these may exceed a day. */
  private static Decoder time(ChronoUnit unit) {
    return new Decoder(
        ColumnType.TEXT,
        in -> {
          Duration time =
              Duration.of(unit == ChronoUnit.MILLIS ? in.getInteger() : in.getLong(), unit);
          return time.isNegative() || time.toDays() > 0
              ? time.toString()
              : DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.MIDNIGHT.plus(time));
        });
  }

  /** Spark's default timestamp: the nanoseconds of the day, and then the Julian day. */
  private static LocalDateTime julian(ByteBuffer bytes) {
    long nanoseconds = bytes.getLong();
    return LocalDate.ofEpochDay(bytes.getInt() - JULIAN_DAY_OF_1970)
        .atStartOfDay()
        .plusNanos(nanoseconds);
  }

  /** Months, days and milliseconds. A month has 30 days, as in DuckDB, which writes this type. */
  private static DurationCell interval(ByteBuffer bytes) {
    long days = 30L * bytes.getInt() + bytes.getInt();
    return new DurationCell(
        Duration.ofDays(days).toMillis() + Integer.toUnsignedLong(bytes.getInt()),
        DurationUnit.MILLISECONDS,
        DurationCell.Source.INTERVAL);
  }

  private static ByteBuffer littleEndian(ColumnReader in) {
    return ByteBuffer.wrap(in.getBinary().getBytes()).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static String uuid(ByteBuffer bytes) {
    return new UUID(bytes.getLong(), bytes.getLong()).toString();
  }

  /** Some writers do not mark their strings, so all bytes that are UTF-8 count as text. */
  private static String text(byte[] bytes) {
    return Utf8.isWellFormed(bytes) ? new String(bytes, UTF_8) : HexFormat.of().formatHex(bytes);
  }
}
