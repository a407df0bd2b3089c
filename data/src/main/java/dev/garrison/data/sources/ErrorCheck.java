package dev.garrison.data.sources;

import com.google.common.math.Stats;
import com.google.common.primitives.Longs;
import dev.garrison.core.text.Escape;
import dev.garrison.data.statistics.Indices;
import dev.garrison.data.statistics.Medians;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Column;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Compares the reference model's errors on some rows with those at the median source. Immutable.
 */
final class ErrorCheck {
  /** A row's error counts up to this many deviations, so that a few large rows decide nothing. */
  private static final double MAX_DEVIATIONS = 4;

  /** The rows on the worse side of a change, with a phrase like "from line 9 on". */
  @SuppressWarnings("ArrayRecordComponent")
  record Jump(int[] rows, String where, double strength) {}

  private record Order(IntToDoubleFunction key, LongFunction<String> place) {}

  private final int[][] rows;
  private final double[] losses;
  private final double rowDeviation;
  private final Spread usual;
  private final List<Order> orders = new ArrayList<>();

  ErrorCheck(Dataset data, int[][] rows, ReferenceModel model, IntPredicate trusted) {
    this.rows = rows;
    losses = new double[data.size()];
    Arrays.setAll(losses, model::lossOf);
    List<Stats> all =
        IntStream.range(0, rows.length)
            .filter(source -> trusted.test(source) && rows[source].length > 1)
            .mapToObj(
                source -> Stats.of(IntStream.of(rows[source]).mapToDouble(row -> losses[row])))
            .toList();
    List<Stats> large = all.stream().filter(own -> own.count() >= AgreementCheck.MIN_ROWS).toList();
    List<Stats> voters = large.size() < AgreementCheck.MIN_VOTERS ? all : large;
    rowDeviation = Medians.of(voters.stream().mapToDouble(Stats::sampleStandardDeviation));
    usual = Spread.of(voters, own -> new Spread.Estimate(own.mean(), error(own.count())));
    IntToDoubleFunction line =
        row -> data.source(row).map(Longs::tryParse).orElse((long) row).doubleValue();
    orders.add(new Order(line, number -> "line " + number));
    List<Column> columns = NumericColumns.columns(data);
    for (int k = 0; k < columns.size(); k++) {
      int cell = k;
      if (columns.get(k) instanceof Column.Numeric column && column.date()) {
        IntToDoubleFunction day = row -> data.cells(row).orElseThrow()[cell];
        LongFunction<String> place =
            days -> Escape.quoted(column.name()) + " " + LocalDate.ofEpochDay(days);
        orders.add(new Order(day, place));
      }
    }
  }

  private double error(long count) {
    return rowDeviation / Math.sqrt((double) count);
  }

  private double bounded(double loss) {
    return Math.min(loss, usual.centre() + MAX_DEVIATIONS * rowDeviation);
  }

  private double excess(double mean, long count) {
    return (mean - usual.centre())
        / StrictMath.hypot(error(count), Math.max(usual.deviation(), 0.1 * usual.centre()));
  }

  /** Returns by how many standard errors the mean of these losses exceeds the median source's. */
  double excess(DoubleStream rowLosses) {
    Stats own = Stats.of(rowLosses.map(this::bounded));
    return own.count() == 0 ? 0 : excess(own.mean(), own.count());
  }

  /** Returns the clearest jump in a source's errors, in the order of its lines or of any date. */
  Optional<Jump> jump(int source) {
    return orders.stream()
        .flatMap(order -> jump(rows[source], order).stream())
        .max(Comparator.comparingDouble(Jump::strength));
  }

  private Optional<Jump> jump(int[] own, Order order) {
    IntStream known =
        IntStream.of(own).filter(row -> !Double.isNaN(order.key().applyAsDouble(row)));
    int[] sorted = Indices.sorted(known, order.key());
    int n = sorted.length;
    double[] sums = new double[n + 1];
    for (int k = 0; k < n; k++) {
      sums[k + 1] = sums[k] + bounded(losses[sorted[k]]);
    }
    // The least-squares estimate of a change in the mean
    int split =
        IntStream.rangeClosed(AgreementCheck.MIN_ROWS, n - AgreementCheck.MIN_ROWS)
            .boxed()
            .max(
                Comparator.comparingDouble(
                    k -> Spread.square(sums[k] - sums[n] * k / n) / k / (n - k)))
            .orElse(0);
    double before = sums[split] / split;
    double after = (sums[n] - sums[split]) / (n - split);
    int[] worse =
        after > before ? Arrays.copyOfRange(sorted, split, n) : Arrays.copyOf(sorted, split);
    double strength = excess(Math.max(before, after), worse.length);
    if (split > 0
        && Math.max(before, after) > 2 * Math.min(before, after)
        && strength > Spread.threshold((double) rows.length * n)) {
      String place =
          order.place().apply((long) Math.floor(order.key().applyAsDouble(sorted[split])));
      return Optional.of(
          new Jump(worse, after > before ? "from " + place + " on" : "before " + place, strength));
    }
    return Optional.empty();
  }
}
