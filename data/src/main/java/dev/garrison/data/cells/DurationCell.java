package dev.garrison.data.cells;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A length of time. Wherever its unit is of no interest, it counts as its bare amount.
 *
 * @param amount a finite Double, a Long or a BigDecimal
 */
public record DurationCell(Number amount, DurationUnit unit, Source source) {
  /** As pandas, Python and databases print them. */
  private static final Pattern TEXT =
      Pattern.compile(
          "(?:(-?\\d{1,9})\\hdays?(?:,?\\h|$))?(?:([-+]?)(\\d{1,9}):([0-5]\\d):([0-5]\\d(?:\\.\\d{1,9})?))?");

  private static final Pattern ISO =
      Pattern.compile(
          "-?P(?=.*\\d)(\\d{1,9}D)?(T(?=.)(-?\\d{1,9}H)?(-?\\d{1,9}M)?(-?\\d{1,9}(\\.\\d{1,9})?S)?)?");

  /** What says that a cell is a duration. */
  public enum Source {
    /** The file's metadata, or the cell's text. */
    STATED,
    /** A workbook's format 0, which pandas gives to durations, but which other numbers have too. */
    POSSIBLE,
    /** Parquet's own type of intervals. Such cells enter a row's hash as empty. */
    INTERVAL
  }

  /** Reads {@code 2 days 03:04:05}, {@code 51:04:05} or {@code P2DT3H4M5S}. */
  public static Optional<DurationCell> parse(String cell) {
    Matcher parts = TEXT.matcher(cell);
    Duration length;
    if (ISO.matcher(cell).matches()) {
      length = Duration.parse(cell);
    } else if (!cell.isEmpty() && parts.matches()) {
      length = Duration.ofDays(parts.group(1) == null ? 0 : Long.parseLong(parts.group(1)));
      if (parts.group(3) != null) {
        length = length.plus(Duration.parse(parts.replaceFirst("$2PT$3H$4M$5S")));
      }
    } else {
      return Optional.empty();
    }
    BigDecimal seconds =
        BigDecimal.valueOf(length.getSeconds()).add(BigDecimal.valueOf(length.getNano(), 9));
    return Optional.of(new DurationCell(seconds, DurationUnit.SECONDS, Source.STATED));
  }

  /** Whether there are cells, and each can be read as a duration. */
  public static boolean areAll(List<String> cells) {
    return !cells.isEmpty() && cells.stream().allMatch(cell -> parse(cell).isPresent());
  }

  /** The same, unless they could as well be times of day. */
  public static boolean areNoTimesOfDay(List<String> cells) {
    return areAll(cells) && !cells.stream().allMatch(cell -> cell.matches("([01]?\\d|2[0-4]):.*"));
  }

  /** The first of many cells that keeps them from being durations, if nearly all others are. */
  public static Optional<String> stray(List<String> cells) {
    Map<Boolean, List<String>> byFit =
        cells.stream().collect(Collectors.partitioningBy(cell -> parse(cell).isPresent()));
    return byFit.get(false).stream()
        .findFirst()
        .filter(cell ->
            10 * byFit.get(false).size() <= cells.size() && areNoTimesOfDay(byFit.get(true)));
  }

  /** Its length in some unit. Equal durations give equal bits, however they are stored. */
  public double in(DurationUnit other) {
    if (other == unit) {
      return amount.doubleValue();
    }
    BigDecimal nanoseconds =
        new BigDecimal(amount.toString()).multiply(BigDecimal.valueOf(unit.nanoseconds));
    // The digits of a workbook's days end near a microsecond
    return (unit == DurationUnit.DAYS
            ? nanoseconds.setScale(-3, RoundingMode.HALF_EVEN)
            : nanoseconds)
        .divide(BigDecimal.valueOf(other.nanoseconds), MathContext.DECIMAL128)
        .doubleValue();
  }
}
