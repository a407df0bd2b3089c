package dev.garrison.data.drift;

import dev.garrison.core.text.Escape;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Scaling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the columns in which rows are unlike a schema's training rows, whatever the cause. It
 * serves predictions, test files, sites and shards, in one pass and constant memory. One thread.
 */
public final class InputDrift {

  private final List<Column> columns;
  private final Map<Integer, NumberDrift> numbers = new TreeMap<>();

  /** The comparisons with all training rows, for the columns whose scaling was voted on. */
  private final Map<Integer, NumberDrift> unvoted = new TreeMap<>();

  /** The columns whose rows so far all have the same category, with its position. */
  private final Map<Integer, Integer> only = new TreeMap<>();

  private long rows;

  /**
   * Prepares for rows that begin with these columns.
   *
   * @param judged false for a column that has no scale, or that is computed from another
   * @param moments those of all training rows, where they are not the scaling
   */
  public InputDrift(List<Column> columns, Predicate<Column> judged, Map<String, Scaling> moments) {
    this.columns = columns;
    for (int k = 0; k < columns.size(); k++) {
      if (judged.test(columns.get(k))) {
        if (columns.get(k) instanceof Column.Numeric numeric) {
          numbers.put(k, new NumberDrift(numeric));
          Scaling all = moments.get(numeric.name());
          if (all != null) {
            unvoted.put(
                k,
                new NumberDrift(
                    new Column.Numeric(numeric.name(), numeric.date(), all, all.mean())));
          }
        } else if (columns.get(k) instanceof Column.Categorical) {
          only.put(k, -1);
        }
      }
    }
  }

  /** Takes a row's unscaled numbers and its categories' positions, NaN where one is missing. */
  public void add(double[] raw) {
    numbers.forEach((k, column) -> {
      if (!Double.isNaN(raw[k])) {
        column.add(raw[k]);
        if (unvoted.containsKey(k)) {
          unvoted.get(k).add(raw[k]);
        }
      }
    });
    if (rows++ == 0) {
      only.replaceAll((k, none) -> (int) raw[k]);
    }
    only.entrySet().removeIf(column -> raw[column.getKey()] != column.getValue());
  }

  /** The number of rows so far. */
  public long rows() {
    return rows;
  }

  /** A phrase for each column that is far off the schema's scale, by its name. */
  public Map<String, String> farOff() {
    Map<String, String> found = new LinkedHashMap<>();
    for (int k : numbers.keySet()) {
      if (isUnlikeAllRows(k)) {
        numbers.get(k).farOff().ifPresent(how -> found.put(name(k), how));
      }
    }
    return found;
  }

  /** The same for the other columns that have shifted, shrunk, spread or become constant. */
  public Map<String, String> changed() {
    Map<String, String> found = new LinkedHashMap<>();
    for (int k : numbers.keySet()) {
      NumberDrift column = numbers.get(k);
      if (column.change().isPresent() && column.farOff().isEmpty()) {
        unvoted.getOrDefault(k, column).change().ifPresent(how -> found.put(name(k), how));
      }
    }
    only.forEach((k, category) -> {
      List<String> all = ((Column.Categorical) columns.get(k)).categories();
      // The first of two is that of the first training row, and the second may be very rare
      if (rows >= NumberDrift.MANY_ROWS && (category > 0 || all.size() > 2)) {
        found.put(
            name(k),
            "is constant, with only \"%s\" here and %d categories in training"
                .formatted(Escape.excerpt(all.get(category)), all.size()));
      }
    });
    return found;
  }

  /** The warning for an entry of {@link #farOff} or {@link #changed}. */
  public static TableNote warning(String column, String how) {
    return TableNote.ofColumn(
        Harm.MISREAD,
        column,
        "column %s: %s; unless these rows are a special selection, check the column's unit and source",
        Escape.excerpt(column),
        how);
  }

  private boolean isUnlikeAllRows(int position) {
    NumberDrift all = unvoted.get(position);
    return all == null || all.farOff().isPresent() || all.change().isPresent();
  }

  private String name(int position) {
    return columns.get(position).name();
  }
}
