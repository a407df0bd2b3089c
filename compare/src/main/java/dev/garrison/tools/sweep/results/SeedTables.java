package dev.garrison.tools.sweep.results;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.internal.Internal;
import dev.garrison.tools.common.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Intervals and paired tests over seeds, as sweeps and compared red teams show them. */
@Internal
public final class SeedTables {
  /** The columns of {@link #estimate}. */
  public static final ImmutableList<String> ESTIMATE =
      ImmutableList.of("seeds", "mean", "95% from", "to");

  private static final int ENOUGH_FOR_FLIPS = 6;

  private SeedTables() {}

  /** The number of values, their mean, and the ends of Student's interval. */
  public static List<String> estimate(double... values) {
    return estimate(values.length, Statistics.student(values));
  }

  private static List<String> estimate(int seeds, Statistics.Interval interval) {
    return Tables.row(
        List.of("" + seeds), numbers(interval.mean(), interval.low(), interval.high()));
  }

  /** The mean and half of Student's interval, for one cell. */
  public static String brief(double... values) {
    return brief(Statistics.student(values));
  }

  static String brief(Statistics.Interval interval) {
    return TextTable.number(interval.mean())
        + (Double.isNaN(interval.low())
            ? ""
            : " ± " + TextTable.number(interval.high() - interval.mean()));
  }

  /**
   * Tests whether differences over equal seeds have a mean of zero.
   *
   * @param names the first columns
   * @param heading that of the mean difference
   * @param differences by the cells of the first columns
   */
  public static TextTable paired(
      List<String> names, String heading, Map<List<String>, double[]> differences) {
    return paired(names, heading, differences, Statistics::student);
  }

  static TextTable paired(
      List<String> names,
      String heading,
      Map<List<String>, double[]> differences,
      Function<double[], Statistics.Interval> interval) {
    double[] raw = differences.values().stream().mapToDouble(Statistics::paired).toArray();
    double[] adjusted = Statistics.holm(raw);
    List<List<String>> rows = new ArrayList<>();
    differences.forEach(
        (name, some) ->
            rows.add(
                Tables.row(
                    name,
                    Stream.concat(
                        estimate(some.length, interval.apply(some)).stream(),
                        numbers(
                            raw[rows.size()], adjusted[rows.size()], Statistics.signFlip(some))))));
    return new TextTable(
        Tables.row(
            names,
            Stream.of(
                "seeds",
                heading,
                "95% from",
                "to",
                "p",
                "p, Holm over " + raw.length,
                "p, sign flips")),
        rows);
  }

  /** A warning if so few seeds weaken the paired tests. */
  public static Optional<String> tooFewForTests(int seeds) {
    return seeds >= ENOUGH_FOR_FLIPS
        ? Optional.empty()
        : Optional.of(
            "with %d seeds the sign flips cannot reach p < 0.05, and the t-test assumes normal differences"
                .formatted(seeds));
  }

  private static Stream<String> numbers(double... values) {
    return DoubleStream.of(values).mapToObj(TextTable::number);
  }
}
