package dev.garrison.data.leaks;

import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.data.statistics.Indices;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Tells whether neighbours in time have similar labels. A model can then recall a test row's
 * neighbours, which it cannot do for later rows. Immutable.
 */
final class SerialCorrelation {
  static final int LEAST_ROWS = 50;

  /** A long table is judged by so many runs of adjacent rows. */
  private static final int RUNS = 10;

  private static final int RUN = 1000;
  private static final int MOST_CLASSES = 5;
  static final int MOST_COLUMNS = 30;
  private static final int MOST_ENTITY_COLUMNS = 5;
  static final int ROWS_PER_ENTITY = 10;

  /** The share of the label's variation that a neighbour gives away. */
  private static final double LEAST_SHARE = 0.2;

  private static final double STANDARD_ERRORS = 4;

  /** About so many adjacent pairs of a rare class may be chance. */
  private static final double LEAST_PAIRS = 4;

  /** A pattern that recurs so often is a season, which later rows will have too. */
  private static final int CYCLES = 6;

  /** The variogram between neighbours, as a share of the variance. */
  static final double ALIKE = 0.7;

  /** The same as a share of the variogram {@link #FAR} rows apart; 0.1 for a random walk. */
  private static final double WANDERING = 0.4;

  private static final int FAR = 10;

  /** The share of steps in one direction. A cycle like 0 to 7 has it. */
  private static final double SORTED = 0.85;

  private final RawTable table;
  private final int[] rows;
  private final long[] units;

  /** The label's ranks, or an indicator for each of the commonest classes. */
  private final List<double[]> labels;

  /** A single group of all rows. */
  private final double[] together;

  /** Rows of one unit, such as copies or a patient's rows, do not count as neighbours. */
  SerialCorrelation(RawTable table, IntToLongFunction unit) {
    this.table = table;
    int size = table.size();
    rows =
        size <= RUNS * RUN
            ? table.spread(size)
            : IntStream.range(0, RUNS * RUN).map(k -> k / RUN * (size / RUNS) + k % RUN).toArray();
    units = IntStream.of(rows).mapToLong(unit).toArray();
    together = new double[rows.length];
    double[] values = table.values(table.label(), rows);
    labels = table.label().isCategory() ? indicators(values) : List.of(Series.ranks(values));
  }

  private static List<double[]> indicators(double[] classes) {
    Map<Double, Long> counts =
        DoubleStream.of(classes)
            .boxed()
            .collect(Collectors.groupingBy(one -> one, TreeMap::new, Collectors.counting()));
    return counts.keySet().stream()
        .sorted(Comparator.comparingLong(one -> -counts.get(one)))
        .limit(MOST_CLASSES)
        .map(one -> DoubleStream.of(classes).map(value -> value == one ? 1 : 0).toArray())
        .toList();
  }

  /** Among all rows, or among those of one entity, such as a store, that an input names. */
  boolean along(TimeColumn column) {
    double[] times = IntStream.of(rows).mapToDouble(column.values()::get).toArray();
    double[] phases = column.dates() ? phases(times) : together;
    List<double[]> residuals = labels.stream().map(one -> Series.centred(one, phases)).toList();
    // A file may be sorted by its label within each day
    int[] shuffled = IntStream.range(0, rows.length).filter(k -> !Double.isNaN(times[k])).toArray();
    Draws.shuffle(shuffled, new Seed(0).random());
    int[] order = Indices.sorted(IntStream.of(shuffled), k -> times[k]);
    return areAlike(residuals, order, together)
        || table.inputs().stream()
            .filter(input -> input.isCategory() || input.namedAsCode())
            .map(input -> table.values(input, rows))
            .filter(entities -> ROWS_PER_ENTITY * Series.distinct(entities).length <= rows.length)
            .sorted(Comparator.comparingInt(entities -> -Series.distinct(entities).length))
            .limit(MOST_ENTITY_COLUMNS)
            .anyMatch(entities ->
                areAlike(
                    residuals, Indices.sorted(IntStream.of(order), k -> entities[k]), entities));
  }

  /** Each row's hour of the week, or of the day, as far as the table is long enough for that. */
  private double[] phases(double[] days) {
    double[] all = Series.distinct(days);
    for (int period : new int[] {7, 1}) {
      double[] hours = DoubleStream.of(days).map(day -> hourOf(day, period)).toArray();
      if (all.length > 0
          && all[all.length - 1] - all[0] >= CYCLES * period
          && CYCLES * Series.distinct(hours).length <= rows.length) {
        return hours;
      }
    }
    return together;
  }

  private static int hourOf(double day, int period) {
    return Math.floorMod(Math.floorDiv(Math.round(day * 86_400), 3600), 24 * period);
  }

  private boolean areAlike(List<double[]> series, int[] order, double[] groups) {
    return areAlike(series, order, groups, labels);
  }

  /** By the autocovariance at lag 1 within the groups, as a share of the variance of the whole. */
  private boolean areAlike(
      List<double[]> series, int[] order, double[] groups, List<double[]> whole) {
    int[] pairs =
        IntStream.range(1, order.length)
            .filter(k -> groups[order[k]] == groups[order[k - 1]])
            .filter(k -> units[order[k]] != units[order[k - 1]])
            .toArray();
    if (pairs.length < LEAST_ROWS - 1) {
      return false;
    }
    double products = 0;
    double remaining = 0;
    for (double[] one : series) {
      double[] centred = Series.centred(one, groups);
      remaining += Series.variance(centred);
      for (int k : pairs) {
        products += centred[order[k]] * centred[order[k - 1]];
      }
    }
    double covariance = products / pairs.length;
    return covariance > LEAST_SHARE * whole.stream().mapToDouble(Series::variance).sum()
        && covariance > STANDARD_ERRORS * remaining / Math.sqrt(pairs.length)
        && (!table.label().isCategory() || products > 2 * LEAST_PAIRS);
  }

  /** Along the file, and not just because it is sorted by a category with independent rows. */
  boolean alongFile() {
    if (!alongWholeFile()) {
      return false;
    }
    StackedSeries stacked = StackedSeries.in(table, Optional.empty());
    return stacked.names().isEmpty() || withinSeries(stacked, 1);
  }

  /**
   * Whether even the rows in the middle of the test blocks are like the nearest training rows. In a
   * file that is sorted by class, that is what a model should learn.
   *
   * @param test the test rows, ascending
   */
  boolean acrossBlocks(int[] test) {
    if (table.label().isCategory() && isSortedBy(table.label())) {
      return false;
    }
    long blocks =
        1 + IntStream.range(1, test.length).filter(k -> test[k] > test[k - 1] + 1).count();
    int halfBlock = Math.clamp(test.length / (2 * blocks), 1, RUN);
    return withinSeries(StackedSeries.in(table, Optional.empty()), halfBlock);
  }

  /** Between the rows of one series that are so far apart. */
  private boolean withinSeries(StackedSeries stacked, int lag) {
    double[] series = IntStream.of(rows).mapToDouble(stacked::startOf).toArray();
    List<double[]> centred = labels.stream().map(label -> Series.centred(label, series)).toList();
    int[] order = Indices.sorted(IntStream.range(0, rows.length), k -> k % lag);
    return areAlike(centred, order, series, centred);
  }

  /**
   * Along the file, if the inputs tell where in it a row lies. Sorting by a column makes neighbours
   * alike too, so a sorted file needs an input that wanders, or several that grow with the label.
   */
  private boolean alongWholeFile() {
    if (!areAlike(labels, IntStream.range(0, rows.length).toArray(), together)) {
      return false;
    }
    boolean sorted = isSortedBy(table.label());
    boolean labelGrows = sorted && grows(table.label());
    int growing = 0;
    boolean drifts = false;
    for (RawColumn input : table.inputs().stream().limit(MOST_COLUMNS).toList()) {
      double[] values = table.values(input, rows);
      double[] ranks = Series.ranks(values);
      double near = Series.variogram(ranks, 1);
      if (isSortedBy(input) && !countsRows(values)) {
        sorted = true;
        growing += grows(input) ? 1 : 0;
      } else if (!input.isCategory() && near < ALIKE * Series.variance(ranks)) {
        drifts = true;
        if (!countsRows(values) && near < WANDERING * Series.variogram(ranks, FAR)) {
          return true;
        }
      }
    }
    return (drifts && !sorted) || (labelGrows && growing > 1);
  }

  /** Of a sorted column: whether it is a quantity, and not one that forms blocks or cycles. */
  private boolean grows(RawColumn column) {
    return column.isNumber()
        && 2 * Series.distinct(table.values(column, rows)).length > rows.length;
  }

  /** Also within the blocks of another column. */
  private boolean isSortedBy(RawColumn column) {
    double[] values = table.values(column, rows);
    double[] ranks = Series.ranks(values);
    return Series.sortedness(values) >= SORTED
        && Series.variogram(ranks, 1) < ALIKE * Series.variance(ranks)
        && (!column.isCategory() || Series.changes(values) <= 2L * Series.distinct(values).length);
  }

  private static boolean countsRows(double[] values) {
    double[] first = Arrays.copyOf(values, Math.min(values.length, RUN));
    return IntStream.range(1, first.length).allMatch(k -> first[k] == first[k - 1] + 1);
  }
}
