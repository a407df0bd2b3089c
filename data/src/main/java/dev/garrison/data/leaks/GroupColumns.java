package dev.garrison.data.leaks;

import dev.garrison.data.statistics.Dependence;
import java.util.List;
import java.util.Optional;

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
    double[] labels = table.values(table.label(), rows);
    Dependence label =
        new Dependence(rows.length, k -> labels[k], table.label().isCategory(), rows.length);
    List<RawColumn> measured =
        table.inputs().stream().filter(RawColumn::isNumber).limit(MOST_COLUMNS).toList();
    return table.inputs().stream()
        .filter(column -> column.isCategory() && column.origin() == RawColumn.Origin.GUESS)
        .filter(column -> column.words().size() >= LEAST_GROUPS && measured.size() > 1)
        .limit(MOST_COLUMNS)
        .filter(column -> {
          double[] groups = table.values(column, rows);
          return label.onCategories(k -> groups[k]) >= OF_LABEL
              && 2
                      * measured.stream()
                          .filter(one -> follows(table.values(one, rows), groups))
                          .count()
                  > measured.size();
        })
        .findFirst()
        .map(column ->
            "the rows of each value of %s have similar inputs and labels, so the scores hold only for these %d values; if new rows will have them too, say %s, and otherwise keep each group together with %s"
                .formatted(
                    column,
                    column.words().size(),
                    column.argument("category"),
                    column.argument("split-by")));
  }

  private static boolean follows(double[] values, double[] groups) {
    return new Dependence(values.length, k -> values[k], false, values.length)
            .onCategories(k -> groups[k])
        >= OF_MEASUREMENT;
  }
}
