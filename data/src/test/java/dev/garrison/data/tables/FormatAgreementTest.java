package dev.garrison.data.tables;

import static dev.garrison.data.output.OutputColumn.Type.BOOLEAN;
import static dev.garrison.data.output.OutputColumn.Type.DOUBLE;
import static dev.garrison.data.output.OutputColumn.Type.FLOAT;
import static dev.garrison.data.output.OutputColumn.Type.LONG;
import static dev.garrison.data.output.OutputColumn.Type.TEXT;
import static dev.garrison.data.tables.TypedFiles.number;
import static dev.garrison.data.tables.TypedFiles.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Joiner;
import dev.garrison.data.tables.TypedFiles.Encoded;
import dev.garrison.data.tables.TypedFiles.Stored;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.parquet.format.DateType;
import org.apache.parquet.format.DecimalType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.MicroSeconds;
import org.apache.parquet.format.MilliSeconds;
import org.apache.parquet.format.NanoSeconds;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeType;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.TimestampType;
import org.apache.parquet.format.Type;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One table with a column of every type, in every format and in each unit that the format has. */
@Tag("gate")
class FormatAgreementTest {
  private static final int ROWS = 60;
  private static final double SERIAL_OF_1970 = 25_569;
  private static final double SECONDS_A_DAY = 86_400;

  @TempDir Path folder;

  private record Example(
      long count,
      Double share,
      long cents,
      boolean flag,
      String region,
      long day,
      long local,
      long instant,
      long clock,
      Long stay,
      String label) {
    /** Times are in seconds. */
    static Example draw(Random random) {
      return new Example(
          random.nextInt(1000) - 500L,
          random.nextInt(6) == 0 ? null : Double.valueOf(random.nextInt(100_000) / 100.0),
          random.nextInt(100_000),
          random.nextBoolean(),
          List.of("EMEA", "APAC", "NA").get(random.nextInt(3)),
          19_000L + random.nextInt(900),
          1_700_000_000L + random.nextInt(30_000_000),
          1_600_000_000L + random.nextInt(30_000_000),
          3600L * (6 + random.nextInt(3)),
          random.nextInt(6) == 0 ? null : Long.valueOf(random.nextInt(400_000) - 9000L),
          random.nextBoolean() ? "yes" : "no");
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Tier.choose(2, 30));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyPairGivesEqualInputsOrAWarningThatNamesTheColumn(long seed) throws IOException {
    Random random = new Random(seed);
    List<Example> rows = Stream.generate(() -> Example.draw(random)).limit(ROWS).toList();
    ZoneId zone =
        ZoneId.of(List.of("Asia/Tokyo", "America/New_York", "Europe/London").get((int) (seed % 3)));
    List<Path> files = new ArrayList<>(List.of(csv(rows, zone, false), csv(rows, zone, true)));
    files.add(workbook("elapsed.xlsx", rows, zone, TypedFiles.ELAPSED));
    files.add(workbook("pandas.xlsx", rows, zone, TypedFiles.WHOLE));
    for (String unit : List.of("s", "ms", "us", "ns")) {
      files.add(parquet(rows, zone, unit));
    }
    for (Path trained : files) {
      CsvTable table = Tables.read(trained, "missing:mean");
      Encoded own = TypedFiles.encode(table, trained);
      for (Path given : files) {
        Encoded other = TypedFiles.encode(table, given);
        // A workbook has no zones
        Set<String> lost = isWorkbook(trained) == isWorkbook(given) ? Set.of() : Set.of("instant");
        compare(trained.getFileName() + " and " + given.getFileName(), table, own, other, lost);
      }
    }
  }

  private static boolean isWorkbook(Path file) {
    return file.toString().endsWith(".xlsx");
  }

  private static void compare(
      String pair, CsvTable table, Encoded own, Encoded other, Set<String> lost) {
    int width = table.schema().shape().features();
    assertEquals(ROWS * width, other.inputs().size(), pair);
    int first = 0;
    for (Column column : ((TableInputs) table.schema().inputs()).columns()) {
      double difference = 0;
      for (int k = 0; k < ROWS * column.width(); k++) {
        int at = first + k / column.width() * width + k % column.width();
        difference = Math.max(difference, Math.abs(own.inputs().get(at) - other.inputs().get(at)));
      }
      first += column.width();
      boolean warned =
          other.notes().stream()
              .filter(note -> !note.contains("other spellings"))
              .anyMatch(note -> note.contains("column " + column.name() + ":"));
      String subject = pair + ", " + column.name() + ": " + other.notes();
      // A few units in the last place of a float, since a workbook's times are fractions of days
      assertTrue(difference < 1e-6 || (warned && lost.contains(column.name())), subject);
      assertTrue(!warned || lost.contains(column.name()), subject);
    }
  }

  private Path csv(List<Example> rows, ZoneId zone, boolean iso) {
    return Tables.write(
        folder,
        "count,share,price,flag,region,day,local,instant,clock,stay,label",
        ROWS,
        k -> {
          Example row = rows.get(k);
          return Joiner.on(',')
              .useForNull("")
              .join(
                  row.count(),
                  row.share(),
                  BigDecimal.valueOf(row.cents(), 2),
                  row.flag() ? "True" : "False",
                  row.region(),
                  LocalDate.ofEpochDay(row.day()),
                  LocalDateTime.ofEpochSecond(row.local(), 0, ZoneOffset.UTC),
                  Instant.ofEpochSecond(row.instant()).atZone(zone).toOffsetDateTime(),
                  clock(row.clock()),
                  row.stay() == null
                      ? null
                      : iso ? Duration.ofSeconds(row.stay()) : days(row.stay()),
                  row.label());
        });
  }

  private static String clock(long seconds) {
    return DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofSecondOfDay(seconds));
  }

  private static String days(long seconds) {
    return Math.floorDiv(seconds, 86_400)
        + (seconds < 0 ? " days +" : " days ")
        + clock(Math.floorMod(seconds, 86_400));
  }

  private Path workbook(String name, List<Example> rows, ZoneId zone, int style)
      throws IOException {
    return TypedFiles.workbook(
        folder.resolve(name),
        text(
            "count", "share", "price", "flag", "region", "day", "local", "instant", "clock", "stay",
            "label"),
        ROWS,
        k -> {
          Example row = rows.get(k);
          long offset =
              zone.getRules().getOffset(Instant.ofEpochSecond(row.instant())).getTotalSeconds();
          return number(row.count(), TypedFiles.WHOLE)
              + number(row.share(), 0)
              + number(BigDecimal.valueOf(row.cents(), 2), 0)
              + "<c t='b'><v>%d</v></c>".formatted(row.flag() ? 1 : 0)
              + text(row.region())
              + number(SERIAL_OF_1970 + (double) row.day(), TypedFiles.DATE)
              + number(SERIAL_OF_1970 + inDays(row.local()), TypedFiles.DATE)
              + number(SERIAL_OF_1970 + inDays(row.instant() + offset), TypedFiles.DATE)
              + number(inDays(row.clock()), TypedFiles.TIME)
              + number(row.stay() == null ? null : inDays(row.stay()), style)
              + text(row.label());
        },
        "",
        "");
  }

  private static double inDays(long seconds) {
    return (double) seconds / SECONDS_A_DAY;
  }

  private Path parquet(List<Example> rows, ZoneId zone, String unit) throws IOException {
    long perSecond = Map.of("s", 1L, "ms", 1000L, "us", 1_000_000L, "ns", 1_000_000_000L).get(unit);
    // Parquet has no timestamps in seconds, and its times of day in milliseconds have 32 bits
    long ticks = Math.max(1000, perSecond);
    TimeUnit stamp =
        unit.equals("ns")
            ? TimeUnit.NANOS(new NanoSeconds())
            : unit.equals("us")
                ? TimeUnit.MICROS(new MicroSeconds())
                : TimeUnit.MILLIS(new MilliSeconds());
    boolean narrow = ticks == 1000;
    return TypedFiles.parquet(
        folder.resolve(unit + ".parquet"),
        ROWS,
        List.of(
            new Stored("count", LONG, k -> rows.get(k).count()),
            new Stored("share", narrow ? FLOAT : DOUBLE, k -> rows.get(k).share()),
            new Stored(
                "price",
                LONG,
                as(LogicalType.DECIMAL(new DecimalType(2, 9))),
                k -> rows.get(k).cents()),
            new Stored("flag", BOOLEAN, k -> rows.get(k).flag()),
            new Stored("region", TEXT, k -> rows.get(k).region()),
            int32("day", LogicalType.DATE(new DateType()), k -> rows.get(k).day()),
            new Stored(
                "local",
                LONG,
                as(LogicalType.TIMESTAMP(new TimestampType(false, stamp))),
                k -> ticks * rows.get(k).local()),
            new Stored(
                "instant",
                LONG,
                as(LogicalType.TIMESTAMP(new TimestampType(true, stamp))),
                k -> ticks * rows.get(k).instant()),
            narrow
                ? int32(
                    "clock",
                    LogicalType.TIME(new TimeType(false, stamp)),
                    k -> ticks * rows.get(k).clock())
                : new Stored(
                    "clock",
                    LONG,
                    as(LogicalType.TIME(new TimeType(false, stamp))),
                    k -> ticks * rows.get(k).clock()),
            new Stored(
                "stay",
                LONG,
                k -> rows.get(k).stay() == null ? null : perSecond * rows.get(k).stay()),
            new Stored("label", TEXT, k -> rows.get(k).label())),
        TypedFiles.pandas(
            TypedFiles.duration("stay", unit),
            "\"name\": \"instant\", \"metadata\": {\"timezone\": \"" + zone + "\"}"));
  }

  private static Consumer<SchemaElement> as(LogicalType meaning) {
    return column -> column.setLogicalType(meaning);
  }

  /** The writer has no integers of 32 bits, so their bits go in as floats. */
  private static Stored int32(String name, LogicalType meaning, IntToLongFunction value) {
    return new Stored(
        name,
        FLOAT,
        as(meaning).andThen(column -> column.setType(Type.INT32)),
        k -> Float.intBitsToFloat(Math.toIntExact(value.applyAsLong(k))));
  }
}
