package dev.garrison.data.leaks;

import dev.garrison.data.notes.TableNote;
import dev.garrison.data.statistics.Indices;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.experiments.RowSources;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Checks tables in which several rows are answers for one item, as labelling tools export them. */
final class RepeatedItems {
  /** Fewer different values are stock phrases or categories, which new rows will have too. */
  private static final int MIN_VALUES = 100;

  private static final double MIN_REPEATED_SHARE = 0.1;

  private RepeatedItems() {}

  /** Returns the first column of text whose cells repeat in many rows. */
  static Optional<RawColumn> text(RawTable table) {
    return table.inputs().stream()
        .filter(column -> column.field().kind() == Kind.TEXT && repeats(table, column))
        .findFirst();
  }

  /**
   * Returns a column like {@code item_id}, whose values each occur at several sources and fix
   * another input.
   */
  static Optional<RawColumn> key(RawTable table, RowSources sources) {
    return table.inputs().stream()
        .filter(column -> column.namedAsCode() && repeats(table, column))
        .filter(column -> numbersItems(table, column, sources))
        .findFirst();
  }

  private static boolean numbersItems(RawTable table, RawColumn key, RowSources sources) {
    List<int[]> items = group(table.size(), row -> bits(table, row, key));
    // An input with few values could be equal within most items by chance
    return differsWithin(items, sources::sourceOf)
        && table.inputs().stream()
            .filter(other -> other.index() != key.index() && repeats(table, other))
            .anyMatch(other -> !differsWithin(items, row -> bits(table, row, other)));
  }

  private static boolean repeats(RawTable table, RawColumn column) {
    double[] values = Fields.present(table.rows(), column.index());
    long distinct = DoubleStream.of(values).distinct().count();
    return distinct >= MIN_VALUES
        && (double) (values.length - distinct) >= MIN_REPEATED_SHARE * table.size();
  }

  /** Returns the rows of each item that has several. */
  static List<int[]> group(int size, IntToLongFunction item) {
    return Indices.grouped(size, item).stream().filter(rows -> rows.length > 1).toList();
  }

  /** Returns whether a value differs between the rows of most items. */
  static boolean differsWithin(List<int[]> items, IntToLongFunction value) {
    long differing =
        items.stream()
            .filter(rows -> IntStream.of(rows).mapToLong(value).distinct().count() > 1)
            .count();
    return 2 * differing > items.size();
  }

  /** Warns of each input that differs between the rows of most items. */
  static List<TableNote> warnings(RawTable table, List<int[]> items) {
    return table.inputs().stream()
        .filter(column -> differsWithin(items, row -> bits(table, row, column)))
        .map(RawColumn::field)
        .map(field ->
            field.warning(
                "%s differs between the rows of one item; if it describes the answer or the rater, new items will lack it, so say %s",
                field.argument(Kind.DROP)))
        .toList();
  }

  static long bits(RawTable table, int row, RawColumn column) {
    // Adding zero makes −0.0 equal to 0.0
    return Double.doubleToLongBits(table.value(row, column) + 0.0);
  }
}
