package dev.garrison.data.leaks;

import com.google.common.math.StatsAccumulator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Finds groups of rows that no key names, such as repeated measurements of one person. A test row's
 * group is its nearest training rows, if a gap parts them from the next ones. Groups matter if the
 * label agrees within them, and no longer beyond the gap.
 */
final class NearCopies {
  private static final int LEAST_PROBES = 20;
  private static final int PROBES = 150;
  private static final int MOST_ROWS = 8000;
  private static final int LEAST_COLUMNS = 3;
  private static final int MOST_COLUMNS = 20;

  /** A column of fewer values makes gaps by itself. */
  private static final int LEAST_VALUES = 10;

  private static final int LEAST_ROWS = 80;
  private static final int MOST_NEIGHBOURS = 100;

  /** Fewer clusters, in the table or in one class, are what a model should learn. */
  private static final int LEAST_GROUPS = 10;

  private static final int LEAST_GROUPS_OF_CLASS = 3;

  /** The ratio of squared distances. */
  private static final double GAP = 1.7;

  /** The share of the label's variation that the groups give away. */
  private static final double LEAST_GAIN = 0.2;

  /** Across the gap, the labels' difference grows by this multiple of that within the group. */
  private static final double JUMP = 2;

  private static final double STANDARD_ERRORS = 3;

  /**
   * A test row, and the training rows on both sides of the widest gap. A smooth label differs
   * little between those two.
   */
  private record Match(int row, int twin, int stranger) {}

  private final RawTable table;

  /** Some test rows, and then some training rows. The other arrays are in this order. */
  private final int[] rows;

  private final int probes;
  private final double[] labels;

  private NearCopies(RawTable table, int[] train, int[] test) {
    this.table = table;
    // The first rows of both parts, since a group's rows are often adjacent
    int last = train[Math.min(train.length, MOST_ROWS) - 1];
    int early = (int) IntStream.of(test).filter(row -> row < last).count();
    int among = early < LEAST_PROBES ? test.length : early;
    probes = Math.min(among, PROBES);
    rows =
        IntStream.concat(
                IntStream.range(0, probes).map(k -> test[(int) ((long) k * among / probes)]),
                IntStream.of(train).limit(MOST_ROWS))
            .toArray();
    double[] values = table.values(table.label(), rows);
    labels = table.label().isCategory() ? values : Series.ranks(values);
  }

  static Optional<String> doubt(RawTable table, int[] train, int[] test) {
    return test.length < LEAST_PROBES || train.length < LEAST_ROWS
        ? Optional.empty()
        : new NearCopies(table, train, test).doubt();
  }

  private Optional<String> doubt() {
    List<double[]> columns =
        table.inputs().stream()
            .filter(RawColumn::isNumber)
            .map(column -> table.values(column, rows))
            .filter(values -> Series.distinct(values).length >= LEAST_VALUES)
            .limit(MOST_COLUMNS)
            .map(NearCopies::scores)
            .toList();
    if (columns.size() < LEAST_COLUMNS) {
      return Optional.empty();
    }
    List<Match> matches = new ArrayList<>();
    StatsAccumulator gains = new StatsAccumulator();
    for (int probe = 0; probe < probes; probe++) {
      Optional<Match> match = match(columns, probe);
      match.ifPresent(matches::add);
      gains.add(match.map(this::gain).orElse(0.0));
    }
    double error = gains.sampleStandardDeviation() / Math.sqrt(probes);
    double within = matches.stream().mapToDouble(one -> difference(one.row(), one.twin())).sum();
    if (gains.mean() <= Math.max(LEAST_GAIN * usualDifference(), STANDARD_ERRORS * error)
        || gains.sum() < JUMP * within) {
      return Optional.empty();
    }
    Match shown = matches.stream().filter(match -> gain(match) > 0).findFirst().orElseThrow();
    return Optional.of(
        "many test rows are near copies of training rows, as line %d is of line %d, so the scores may be too good; if such rows come from one person, device or sample, keep them together with %s"
            .formatted(
                table.lines().get(rows[shown.row()]),
                table.lines().get(rows[shown.twin()]),
                table.inputs().stream()
                    .filter(column -> namesGroups(column, matches))
                    .findFirst()
                    .map(RawColumn::splitBy)
                    .orElse("a column that says which, and split-by:NAME")));
  }

  private Optional<Match> match(List<double[]> columns, int probe) {
    double[] distances = new double[rows.length];
    for (double[] column : columns) {
      double own = column[probe];
      for (int k = probes; k < rows.length; k++) {
        distances[k] += (column[k] - own) * (column[k] - own);
      }
    }
    int largest = largestGroup(probe);
    int[] nearest = nearest(distances, beyondGap(largest) + 1);
    Optional<Match> match = Optional.empty();
    double widest = GAP;
    for (int size = 1; size <= largest; size++) {
      int twin = nearest[size - 1];
      int stranger = nearest[beyondGap(size)];
      double gap = distances[stranger] / distances[twin];
      if (gap > widest) {
        widest = gap;
        match = Optional.of(new Match(probe, twin, stranger));
      }
    }
    return match;
  }

  /** The first neighbour beyond a group's gap, in which a few stragglers may lie. */
  private static int beyondGap(int size) {
    return size + size / 2;
  }

  /** Normal scores, by Tukey's lambda distribution. Ranks alone would distort the groups. */
  private static double[] scores(double[] values) {
    return DoubleStream.of(Series.ranks(values))
        .map(rank -> StrictMath.pow(rank, 0.14) - StrictMath.pow(1 - rank, 0.14))
        .toArray();
  }

  private int largestGroup(int probe) {
    int largest = Math.min(MOST_NEIGHBOURS, (rows.length - probes) / LEAST_GROUPS);
    if (!table.label().isCategory()) {
      return largest;
    }
    long ofClass =
        IntStream.range(probes, rows.length).filter(k -> labels[k] == labels[probe]).count();
    return Math.min(largest, (int) ofClass / LEAST_GROUPS_OF_CLASS);
  }

  /** The nearest training rows in order, by insertion. */
  private int[] nearest(double[] distances, int count) {
    int[] nearest = new int[count + 1];
    for (int k = probes; k < rows.length; k++) {
      int at = Math.min(k - probes, count);
      for (; at > 0 && distances[nearest[at - 1]] > distances[k]; at--) {
        nearest[at] = nearest[at - 1];
      }
      nearest[at] = k;
    }
    return Arrays.copyOf(nearest, count);
  }

  private double gain(Match match) {
    return difference(match.row(), match.stranger()) - difference(match.row(), match.twin());
  }

  private double difference(int one, int other) {
    double difference = labels[one] - labels[other];
    return table.label().isCategory() ? Math.abs(Math.signum(difference)) : difference * difference;
  }

  /** Between a test row and any training row. */
  private double usualDifference() {
    double sum = 0;
    for (int probe = 0; probe < probes; probe++) {
      for (int k = probes; k < rows.length; k++) {
        sum += difference(probe, k);
      }
    }
    return sum / probes / (rows.length - probes);
  }

  /** Whether its cells are equal within the groups, and differ between them. */
  private boolean namesGroups(RawColumn column, List<Match> matches) {
    double[] cells = table.values(column, rows);
    long within = matches.stream().filter(one -> cells[one.row()] == cells[one.twin()]).count();
    long between =
        matches.stream().filter(one -> cells[one.row()] == cells[one.stranger()]).count();
    return Series.areWhole(cells)
        && within >= 0.9 * matches.size()
        && between <= 0.2 * matches.size();
  }
}
