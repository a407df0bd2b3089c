package dev.garrison.data.leaks;

import com.google.common.primitives.ImmutableDoubleArray;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A column that may say when each row arose. It need not be an input.
 *
 * @param name as in the header
 * @param dates whether it holds days since 1970, and not other numbers
 * @param values one for each row, NaN where it is missing
 */
public record TimeColumn(String name, boolean dates, ImmutableDoubleArray values) {

  private static final int LEAST_TIMES = 5;

  /** More than the weeks of a year, which recur. */
  private static final int MANY_TIMES = 60;

  /**
   * The column that {@code split:latest} follows unless one is named: dates by which the file is
   * sorted, or the only dates, or else numbers by which it is sorted.
   */
  public static Optional<TimeColumn> usual(List<TimeColumn> all) {
    List<TimeColumn> dates = all.stream().filter(TimeColumn::dates).toList();
    return dates.size() == 1
        ? Optional.of(dates.get(0))
        : (dates.isEmpty() ? all : dates).stream().filter(TimeColumn::isSorted).findFirst();
  }

  /** Returns the column that runs one way within each series of a file, like each farm's years. */
  public static Optional<TimeColumn> ofSeries(List<TimeColumn> all, RawTable table) {
    List<RawColumn> series =
        Blocks.series(table).stream()
            .filter(column -> all.stream().noneMatch(time -> time.name.equals(column.name())))
            .toList();
    return all.stream()
        .filter(time ->
            !time.isSorted() && Series.distinct(time.values.toArray()).length >= LEAST_TIMES)
        .filter(time -> series.stream().anyMatch(column -> time.isSortedWithin(table, column)))
        .findFirst();
  }

  private boolean isSortedWithin(RawTable table, RawColumn series) {
    return IntStream.range(1, table.size())
            .filter(row -> table.value(row, series) == table.value(row - 1, series))
            .mapToDouble(row -> Math.signum(values.get(row) - values.get(row - 1)))
            .filter(step -> Math.abs(step) == 1)
            .distinct()
            .count()
        == 1;
  }

  /** Whether it has several values. */
  public boolean varies() {
    return Series.distinct(values.toArray()).length > 1;
  }

  boolean isSorted() {
    double[] all = values.toArray();
    return Series.sortedness(all) == 1 && Series.distinct(all).length >= LEAST_TIMES;
  }

  /**
   * Whether it is a time, and not a duration or a car's year. Numbers have to order the file, or
   * each entity's rows if no other column might, or else to count many steps.
   */
  boolean ordersRows(boolean alone) {
    double[] all = values.toArray();
    int different = Series.distinct(all).length;
    if (different < LEAST_TIMES || dates) {
      return different >= LEAST_TIMES;
    }
    boolean mayBeQuantity = name.equalsIgnoreCase("time") || name.equalsIgnoreCase("year");
    return Series.sortedness(all) >= (alone ? 0.8 : 1)
        || (Series.areWhole(all) && different >= (mayBeQuantity ? all.length : MANY_TIMES));
  }
}
