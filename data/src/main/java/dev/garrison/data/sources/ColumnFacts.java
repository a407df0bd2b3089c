package dev.garrison.data.sources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Ints;
import dev.garrison.core.text.Escape;
import dev.garrison.data.statistics.Medians;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoublePredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Names the columns in which a source is unlike the median one. It counts cells and needs no model,
 * so it states facts and finds no fault. Not thread-safe.
 */
final class ColumnFacts {
  private record Range(int cell, double low, double high) {
    boolean excludes(double value) {
      return value < low || value > high;
    }
  }

  private final NumericColumns numbers;
  private final List<Range> ranges = new ArrayList<>();
  private final List<Map<String, Evidence>> facts;

  ColumnFacts(Dataset data, int[][] rows, NumericColumns numbers, IntPredicate trusted) {
    this.numbers = numbers;
    facts = Stream.<Map<String, Evidence>>generate(LinkedHashMap::new).limit(rows.length).toList();
    List<List<double[]>> samples =
        Stream.of(rows)
            .map(own -> IntStream.of(ReferenceModel.sample(own, NumericColumns.MAX_ROWS)))
            .map(sample -> sample.mapToObj(numbers::cells).toList())
            .toList();
    Map<String, String> marks =
        data.schema().inputs() instanceof TableInputs table
            ? MissingMarks.sources(table)
            : Map.of();
    List<Column> columns = NumericColumns.columns(data);
    for (int k = 0; k < columns.size(); k++) {
      int cell = k;
      if (!marks.containsKey(columns.get(k).name())) {
        List<double[]> values =
            samples.stream()
                .map(own -> own.stream().mapToDouble(row -> row[cell]).toArray())
                .toList();
        examine(columns.get(k), cell, values, trusted);
      }
    }
  }

  /** Takes each source's cells. A column keeps only its first fact, which explains the others. */
  private void examine(Column column, int cell, List<double[]> values, IntPredicate trusted) {
    String name = column.name();
    compare(name, "is empty", values, counting(Double::isNaN));
    // A column that is constant within most sources describes them, as a school's sector does
    boolean varies =
        Medians.of(values.stream().mapToDouble(own -> present(own).elementSet().size())) > 1;
    if (varies && column instanceof Column.Categorical) {
      Multiset<Double> users = HashMultiset.create();
      values.forEach(own -> users.addAll(present(own).elementSet()));
      DoublePredicate rare = word -> !Double.isNaN(word) && 2 * users.count(word) < values.size();
      compare(name, "has words that most sources lack", values, counting(rare));
    }
    if (varies) {
      compare(name, "has one value", values, ColumnFacts::modeCount);
    }
    if (column instanceof Column.Numeric) {
      double usual = Medians.of(values.stream().mapToDouble(own -> Medians.of(finite(own))));
      compare(name, "is negative", values, counting(value -> varies && usual >= 0 && value < 0));
      compare(name, "is positive", values, counting(value -> varies && usual <= 0 && value > 0));
      List<double[]> known =
          IntStream.range(0, values.size()).filter(trusted).mapToObj(values::get).toList();
      double low = secondLeast(known, 1);
      double high = -secondLeast(known, -1);
      Range range = new Range(cell, low - (high - low) / 2, high + (high - low) / 2);
      ranges.add(range);
      compare(name, "is far outside the other sources' range", values, counting(range::excludes));
    }
  }

  /** Returns the second least of the sources' minima, so that no single source widens a range. */
  private static double secondLeast(List<double[]> values, int sign) {
    return values.stream()
        .flatMapToDouble(own -> finite(own).map(value -> sign * value).min().stream())
        .sorted()
        .skip(1)
        .findFirst()
        .orElse(Double.NaN);
  }

  private static DoubleStream finite(double[] values) {
    return DoubleStream.of(values).filter(Double::isFinite);
  }

  private static ToLongFunction<double[]> counting(DoublePredicate test) {
    return own -> DoubleStream.of(own).filter(test).count();
  }

  private static Multiset<Double> present(double[] own) {
    return HashMultiset.create(finite(own).boxed().toList());
  }

  private static long modeCount(double[] own) {
    return present(own).entrySet().stream().mapToLong(Multiset.Entry::getCount).max().orElse(0);
  }

  /** Notes the sources whose share of such cells is clearly nearer to all than to the usual one. */
  private void compare(
      String column, String fact, List<double[]> values, ToLongFunction<double[]> count) {
    // The arcsine of a share's root has the standard error 1 / (2 √n)
    Map<Integer, Spread.Estimate> angles = new LinkedHashMap<>();
    for (int source = 0; source < values.size(); source++) {
      double[] own = values.get(source);
      if (own.length >= AgreementCheck.MIN_ROWS) {
        double share = (double) count.applyAsLong(own) / own.length;
        angles.put(
            source,
            new Spread.Estimate(StrictMath.asin(Math.sqrt(share)), 0.5 / Math.sqrt(own.length)));
      }
    }
    Spread spread = Spread.of(angles.values(), angle -> angle);
    double usual = Spread.square(StrictMath.sin(spread.centre()));
    double between = Math.max(ClassCheck.MIN_ANGLE_DEVIATION, spread.deviation());
    for (int source : angles.keySet()) {
      Spread.Estimate angle = angles.get(source);
      double share = Spread.square(StrictMath.sin(angle.value()));
      double strength =
          (angle.value() - spread.centre()) / StrictMath.hypot(angle.error(), between);
      if (share > (1 + usual) / 2 && strength > Spread.threshold(angles.size())) {
        Evidence found =
            Evidence.of(
                Diagnosis.DIFFERS,
                strength,
                "its column %s %s in %.0f%% of its rows, against %.0f%% at the median source",
                Escape.quoted(column),
                fact,
                100 * share,
                100 * usual);
        facts.get(source).putIfAbsent(column, found);
      }
    }
  }

  /** Returns the facts about a source, by their columns. */
  Map<String, Evidence> about(int source) {
    return facts.get(source);
  }

  /**
   * Returns the rows on which a model of the trusted sources does not extrapolate. A column's range
   * runs from the second least to the second greatest of their extremes, widened by half each way.
   */
  int[] withinRange(int[] rows, int[] ignoredCells) {
    List<Range> used =
        ranges.stream().filter(range -> !Ints.contains(ignoredCells, range.cell())).toList();
    Predicate<double[]> within =
        cells -> used.stream().noneMatch(range -> range.excludes(cells[range.cell()]));
    return IntStream.of(rows).filter(row -> within.test(numbers.cells(row))).toArray();
  }
}
