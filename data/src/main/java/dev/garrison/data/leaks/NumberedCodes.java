package dev.garrison.data.leaks;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Doubles;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.statistics.Dependence;
import dev.garrison.data.tables.inference.KeyColumn;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.experiments.schema.TableLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * A column of whole numbers that is read as quantities, although the label depends on it as on
 * categories. It holds codes like a store's number, or keys like a person's.
 *
 * @param count the number of different values
 * @param mayBeKey whether its name, its order or its many values allow for a key
 */
public record NumberedCodes(RawColumn column, int count, boolean mayBeKey) {
  private static final int MOST_ROWS = 10_000;
  private static final int MOST_COLUMNS = 50;
  private static final int ROWS_PER_CODE = 3;

  /** Where fewer values hold most rows, a curve cannot be told from unrelated levels. */
  private static final int LEAST_VALUES = 8;

  /** The share of the label's variation that the codes explain. */
  private static final double LEAST_EFFECT = 0.15;

  private static final double STANDARD_ERRORS = 4;

  /** So many adjacent codes together keep about a third of their effect, and quantities all. */
  private static final int MERGED = 3;

  private static final double MOST_KEPT = 0.55;

  static List<NumberedCodes> in(RawTable table, Set<String> skipped) {
    int[] rows = withoutCopies(table, table.spread(MOST_ROWS));
    Dependence label = table.dependence(table.label(), rows);
    List<NumberedCodes> found = new ArrayList<>();
    int examined = 0;
    for (RawColumn column : table.inputs()) {
      if (!column.isNumber()
          || !column.field().isGuessed()
          || skipped.contains(column.name())
          || (examined >= MOST_COLUMNS && !column.namedAsCode())) {
        continue;
      }
      examined++;
      double[] values = table.values(column, rows);
      double[] codes = Series.areWhole(values) ? Series.distinct(values) : new double[0];
      if (codes.length < 3
          || codes.length > Math.min(TableLimits.CATEGORIES, rows.length / ROWS_PER_CODE)) {
        continue;
      }
      if (commonValues(values) >= LEAST_VALUES && actAsCategories(values, codes, label)) {
        boolean mayBeKey =
            column.namedAsCode() || Blocks.nameSeries(values) || codes.length >= KeyColumn.MANY;
        found.add(new NumberedCodes(column, codes.length, mayBeKey));
      }
    }
    return found;
  }

  /** Among copies of rows, any column of many values would seem to decide the label. */
  private static int[] withoutCopies(RawTable table, int[] rows) {
    Set<List<Double>> seen = new HashSet<>();
    return IntStream.of(rows)
        .filter(row -> seen.add(Doubles.asList(table.rows().get(row))))
        .toArray();
  }

  TableNote warning() {
    return column
        .field()
        .warning(
            "%s is read as quantities, but the label jumps from each of its %d numbers to the next; if they are codes that new rows will have too, say %s, and if they name groups that new rows will not, say %s",
            count, column.field().argument(Kind.CATEGORY), column.splitBy());
  }

  /** Returns whether a label acts as codes, judged by the input that it tells most about. */
  public static boolean inLabel(RawTable table) {
    int[] rows = table.spread(MOST_ROWS);
    double[] values = table.values(table.label(), rows);
    Optional<Dependence> closest = Optional.empty();
    double most = 0;
    for (RawColumn column : Iterables.limit(table.inputs(), MOST_COLUMNS)) {
      Dependence input = table.dependence(column, rows);
      double effect = column.field().kind() == Kind.TEXT ? 0 : input.onCategories(k -> values[k]);
      if (effect > most) {
        most = effect;
        closest = Optional.of(input);
      }
    }
    double[] codes = Series.distinct(values);
    return closest.isPresent()
        && codes[0] >= 0
        && codes.length <= rows.length / ROWS_PER_CODE
        && commonValues(values) >= LEAST_VALUES
        && actAsCategories(values, codes, closest.get());
  }

  /** The number of equally common values with the same chance that two rows agree. */
  private static double commonValues(double[] values) {
    return (double) values.length
        * values.length
        / HashMultiset.create(Doubles.asList(values)).entrySet().stream()
            .mapToDouble(value -> (double) value.getCount() * value.getCount())
            .sum();
  }

  private static boolean actAsCategories(double[] values, double[] codes, Dependence label) {
    double effect = label.onCategories(k -> values[k]);
    if (effect < Math.max(LEAST_EFFECT, STANDARD_ERRORS / Math.sqrt(values.length))) {
      return false;
    }
    // The least number stays apart, since a count of zero often differs from all others
    double[] merged =
        DoubleStream.of(values)
            .map(value -> Double.isNaN(value) ? value : Arrays.binarySearch(codes, value))
            .map(place -> Math.ceil(place / MERGED))
            .toArray();
    return label.onCategories(k -> merged[k]) <= MOST_KEPT * effect;
  }
}
