package dev.garrison.data.cells;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A unit in which a file stores durations. */
public enum DurationUnit {
  DAYS("d", 86_400_000_000_000L),
  SECONDS("s", 1_000_000_000),
  MILLISECONDS("ms", 1_000_000),
  MICROSECONDS("us", 1_000),
  NANOSECONDS("ns", 1);

  private final String symbol;
  final long nanoseconds;

  DurationUnit(String symbol, long nanoseconds) {
    this.symbol = symbol;
    this.nanoseconds = nanoseconds;
  }

  /** The one that a column's {@code unit} in a schema names, if any. */
  public static Optional<DurationUnit> named(String unit) {
    return Stream.of(values()).filter(one -> one.inSchema().equals(unit)).findFirst();
  }

  /** Like {@code duration[ns]}, which no cell can have as a unit of measurement. */
  public String inSchema() {
    return "duration[" + symbol + "]";
  }

  /** How many of another unit make one of this. */
  public double in(DurationUnit other) {
    return (double) nanoseconds / (double) other.nanoseconds;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
