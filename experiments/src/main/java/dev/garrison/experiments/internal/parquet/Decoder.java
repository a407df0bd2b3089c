package dev.garrison.experiments.internal.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import dev.garrison.experiments.internal.IsoDates;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Objects;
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
 * @param value reads the current value as a Double, a Long, a BigDecimal or a String
 */
record Decoder(ColumnType type, Function<ColumnReader, Object> value) {
  private static final long JULIAN_DAY_OF_1970 = 2_440_588;

  /** The largest power of ten that a double holds exactly. */
  private static final double EXACT_POWER = 1e22;

  private static final int LARGEST_SCALE = 1000;

  static Decoder of(SchemaElement column) {
    LogicalType logical = column.isSetLogicalType() ? column.getLogicalType() : new LogicalType();
    ConvertedType converted = column.getConverted_type();
    Type stored = column.getType();
    if (stored == null
        || column.getNum_children() > 0
        || column.getRepetition_type() == FieldRepetitionType.REPEATED
        || converted == ConvertedType.INTERVAL
        || logical.isSetGEOMETRY()
        || logical.isSetGEOGRAPHY()) {
      return new Decoder(ColumnType.NESTED, in -> "");
    } else if (logical.isSetUNKNOWN()) {
      return new Decoder(ColumnType.UNKNOWN, in -> "");
    } else if (logical.isSetDECIMAL() || converted == ConvertedType.DECIMAL) {
      return decimal(
          stored, logical.isSetDECIMAL() ? logical.getDECIMAL().getScale() : column.getScale());
    } else if (logical.isSetDATE() || converted == ConvertedType.DATE) {
      return new Decoder(ColumnType.DATE, in -> LocalDate.ofEpochDay(in.getInteger()).toString());
    } else if (logical.isSetTIMESTAMP()) {
      return timestamp(
          unit(logical.getTIMESTAMP().getUnit()), logical.getTIMESTAMP().isIsAdjustedToUTC());
    } else if (converted == ConvertedType.TIMESTAMP_MILLIS
        || converted == ConvertedType.TIMESTAMP_MICROS) {
      return timestamp(
          converted == ConvertedType.TIMESTAMP_MILLIS ? ChronoUnit.MILLIS : ChronoUnit.MICROS,
          true);
    } else if (logical.isSetTIME()) {
      return time(unit(logical.getTIME().getUnit()));
    } else if (converted == ConvertedType.TIME_MILLIS || converted == ConvertedType.TIME_MICROS) {
      return time(stored == Type.INT32 ? ChronoUnit.MILLIS : ChronoUnit.MICROS);
    } else if (logical.isSetFLOAT16()) {
      return number(in -> half(littleEndian(in).getShort()));
    } else if (logical.isSetUUID()) {
      return new Decoder(ColumnType.TEXT, in -> uuid(ByteBuffer.wrap(in.getBinary().getBytes())));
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
      case INT96 -> new Decoder(ColumnType.DATE, in -> julian(littleEndian(in)));
      case FLOAT -> number(in -> widened(in.getFloat()));
      case DOUBLE -> number(ColumnReader::getDouble);
      case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY ->
          new Decoder(ColumnType.TEXT, in -> text(in.getBinary().getBytesUnsafe()));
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

  private static double half(short bits) {
    int exponent = (bits >> 10) & 31;
    int fraction = bits & 1023;
    if (exponent == 31) {
      return fraction == 0 ? bits * Double.POSITIVE_INFINITY : Double.NaN;
    }
    double size =
        Math.scalb((double) (exponent == 0 ? 2 * fraction : 1024 + fraction), exponent - 25);
    return bits < 0 ? -size : size;
  }

  private static ChronoUnit unit(TimeUnit unit) {
    return unit.isSetMILLIS()
        ? ChronoUnit.MILLIS
        : unit.isSetMICROS() ? ChronoUnit.MICROS : ChronoUnit.NANOS;
  }

  private static Decoder timestamp(ChronoUnit unit, boolean utc) {
    LocalDateTime epoch = LocalDate.EPOCH.atStartOfDay();
    return new Decoder(ColumnType.DATE, in -> IsoDates.of(epoch.plus(in.getLong(), unit), utc));
  }

  private static Decoder time(ChronoUnit unit) {
    return new Decoder(
        ColumnType.TEXT,
        in ->
            DateTimeFormatter.ISO_LOCAL_TIME.format(
                LocalTime.MIDNIGHT.plus(
                    unit == ChronoUnit.MILLIS ? in.getInteger() : in.getLong(), unit)));
  }

  /** Spark's default timestamp: the nanoseconds of the day, and then the Julian day. */
  private static String julian(ByteBuffer bytes) {
    long nanoseconds = bytes.getLong();
    return IsoDates.of(
        LocalDate.ofEpochDay(bytes.getInt() - JULIAN_DAY_OF_1970)
            .atStartOfDay()
            .plusNanos(nanoseconds),
        true);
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
