package dev.garrison.data.leaks;

import dev.garrison.data.statistics.Dependence;
import dev.garrison.data.tables.reading.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a column, such as a farm, whose rows are alike in their label and in most measurements. A
 * model then recognizes a test row's group, whatever the column is called, and even without it.
 */
final class GroupColumns {
  private static final int MOST_ROWS = 5000;
  private static final int MOST_COLUMNS = 20;
  private static final int LEAST_GROUPS = 10;

  /** The shares of the variation that the groups explain. */
  private static final double OF_LABEL = 0.5;

  private static final double OF_MEASUREMENT = 0.6;

  private GroupColumns() {}

  /** A column that the user has listed as categories is one. */
  static Optional<String> doubt(RawTable table) {
    int[] rows = table.spread(MOST_ROWS);
    Dependence label = table.dependence(table.label(), rows);
    List<RawColumn> measured =
        table.inputs().stream().filter(RawColumn::isNumber).limit(MOST_COLUMNS).toList();
    Predicate<RawColumn> hasManyGroups =
        column ->
            column.isCategory()
                && column.field().isGuessed()
                && column.words().size() >= LEAST_GROUPS;
    for (RawColumn column :
        table.inputs().stream().filter(hasManyGroups).limit(MOST_COLUMNS).toList()) {
      double[] groups = table.values(column, rows);
      Predicate<RawColumn> follows =
          other -> table.dependence(other, rows).onCategories(k -> groups[k]) >= OF_MEASUREMENT;
      if (measured.size() > 1
          && label.onCategories(k -> groups[k]) >= OF_LABEL
          && 2 * measured.stream().filter(follows).count() > measured.size()) {
        return Optional.of(
            "the rows of each value of %s have similar inputs and labels, so the scores hold only for these %d values; if new rows will have them too, say %s, and otherwise keep each group together with %s"
                .formatted(
                    column.field(),
                    column.words().size(),
                    column.field().argument(Kind.CATEGORY),
                    column.splitBy()));
      }
    }
    return Optional.empty();
  }
}
