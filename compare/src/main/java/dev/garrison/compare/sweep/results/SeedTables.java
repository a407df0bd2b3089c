package dev.garrison.compare.sweep.results;

import com.google.common.collect.ImmutableList;
import dev.garrison.compare.output.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** Intervals and paired tests over seeds, as sweeps and compared red teams show them. */
public final class SeedTables {
  /** The columns of {@link #estimate}. */
  public static final ImmutableList<String> ESTIMATE =
      ImmutableList.of("seeds", "mean", "95% from", "to");

  private static final int ENOUGH_FOR_FLIPS = 6;

  private SeedTables() {}

  /** The number of values, their mean, and the ends of Student's interval. */
  public static List<String> estimate(double... values) {
    return Tables.row(List.of("" + values.length), EstimateStyle.DEFAULT.cells(values).stream());
  }

  /**
   * Tests whether differences over equal seeds have a mean of zero.
   *
   * @param names the first columns
   * @param heading that of the mean difference
   * @param differences by the cells of the first columns
   */
  public static TextTable paired(
      List<String> names,
      String heading,
      Map<List<String>, double[]> differences,
      EstimateStyle style) {
    double[] raw = differences.values().stream().mapToDouble(Statistics::paired).toArray();
    double[] adjusted = Statistics.holm(raw);
    List<List<String>> rows = new ArrayList<>();
    differences.forEach((name, some) -> {
      List<String> row = new ArrayList<>(name);
      row.add("" + some.length);
      row.addAll(style.cells(some));
      DoubleStream.of(raw[rows.size()], adjusted[rows.size()], Statistics.signFlip(some))
          .forEach(p -> row.add(TextTable.number(p)));
      rows.add(row);
    });
    List<String> columns = new ArrayList<>(names);
    columns.add("seeds");
    columns.addAll(style.columns(heading));
    columns.addAll(List.of("p", "p, Holm over " + raw.length, "p, sign flips"));
    return new TextTable(columns, rows);
  }

  /** A warning if so few seeds weaken the paired tests. */
  public static Optional<String> tooFewForTests(int seeds) {
    return seeds >= ENOUGH_FOR_FLIPS
        ? Optional.empty()
        : Optional.of(
            "with under %d seeds the sign flips cannot reach p < 0.05, and the t-test assumes normal differences"
                .formatted(ENOUGH_FOR_FLIPS));
  }
}
