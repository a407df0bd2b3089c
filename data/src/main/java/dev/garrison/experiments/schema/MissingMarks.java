package dev.garrison.experiments.schema;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.primitives.Doubles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Inputs that are 1 where a number or date is missing. In a schema, the mark of the column {@code
 * x} is the column {@code missing(x)} with the one category {@code missing}. The column {@code
 * placeholder(x)} has a category for each placeholder of {@code x}, so that a model can still tell
 * them apart.
 */
public final class MissingMarks {
  /** A mark's only category. */
  public static final String CATEGORY = "missing";

  private MissingMarks() {}

  /** The name of a column's mark. */
  public static String name(String column) {
    return "missing(" + column + ")";
  }

  /** Returns the name of the mark of a column's placeholders. */
  public static String ofPlaceholders(String column) {
    return "placeholder(" + column + ")";
  }

  /** Returns the values of a mark's categories; none if it marks missing cells. */
  public static List<Double> values(Column.Categorical mark) {
    return mark.categories().stream().map(Doubles::tryParse).filter(Objects::nonNull).toList();
  }

  /** The marked columns, by the names of their marks. */
  public static Map<String, String> sources(TableInputs table) {
    Map<String, Column> all = Maps.uniqueIndex(table.columns(), Column::name);
    Map<String, String> sources = new HashMap<>();
    for (Column column : Iterables.filter(table.columns(), Column.Numeric.class)) {
      if (all.get(name(column.name())) instanceof Column.Categorical mark
          && mark.categories().equals(List.of(CATEGORY))) {
        sources.put(mark.name(), column.name());
      }
      if (all.get(ofPlaceholders(column.name())) instanceof Column.Categorical mark
          && mark.width() > 0
          && values(mark).size() == mark.width()) {
        sources.put(mark.name(), column.name());
      }
    }
    return sources;
  }
}
