package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Inputs that are 1 where a number or date is missing. In a schema, the mark of the column {@code
 * x} is the column {@code missing(x)} with the one category {@code missing}.
 */
public final class MissingMarks {
  /** A mark's only category. */
  public static final String CATEGORY = "missing";

  private MissingMarks() {}

  /** The name of a column's mark. */
  public static String name(String column) {
    return "missing(" + column + ")";
  }

  /** The marked columns, by the names of their marks. */
  public static Map<String, String> sources(TableInputs table) {
    Set<Column> all = Set.copyOf(table.columns());
    Map<String, String> sources = new HashMap<>();
    for (Column column : table.columns()) {
      String mark = name(column.name());
      if (column instanceof Column.Numeric
          && all.contains(new Column.Categorical(mark, ImmutableList.of(CATEGORY)))) {
        sources.put(mark, column.name());
      }
    }
    return sources;
  }
}
