package dev.garrison.data.tables.reading;

import dev.garrison.data.sparse.SparseCell;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns a row's raw values into a model's inputs, alike for training and prediction. Immutable. */
public final class RowEncoder {
  private final Column[] columns;
  private final int width;
  private final List<SparseCell> emptySparseCells;
  private final Set<String> constantWords;

  public RowEncoder(Set<String> constantWords, TableInputs table) {
    this.constantWords = constantWords;
    columns = table.columns().toArray(Column[]::new);
    width = table.width();
    emptySparseCells =
        Collections.nCopies(table.textColumns().size(), new SparseCell(new int[0], new float[0]));
  }

  public int width() {
    return width;
  }

  /** Returns an empty cell for each text column. */
  public List<SparseCell> emptySparseCells() {
    return emptySparseCells;
  }

  /** Writes {@link #width} inputs from an offset on. Takes a sparse cell for each text column. */
  public void write(double[] raw, List<SparseCell> sparse, float[] inputs, int offset) {
    int next = 0;
    int at = offset;
    for (int k = 0; k < columns.length; k++) {
      if (columns[k] instanceof Column.Numeric numeric) {
        inputs[at++] = numeric.scaling().apply(Double.isNaN(raw[k]) ? numeric.fill() : raw[k]);
      } else if (constantWords.contains(columns[k].name())) {
        inputs[at++] = 1;
      } else {
        int end = at + columns[k].width();
        Arrays.fill(inputs, at, end, 0);
        if (columns[k] instanceof Column.Sparse) {
          sparse.get(next++).writeTo(inputs, at);
        } else if (!Double.isNaN(raw[k])) {
          inputs[at + (int) raw[k]] = 1;
        }
        at = end;
      }
    }
  }

  /** Returns what a model is to predict for a row that ends with its label. */
  public static float target(double[] raw, Label label) {
    double target = raw[raw.length - 1];
    return label instanceof Label.Value value ? value.scaling().apply(target) : (float) target;
  }

  /** Refuses a row with a value that would become infinite. It may end with its label. */
  public void check(Row row, double[] raw, Label label) throws Mistake {
    Optional<String> overflow = overflow(raw, label);
    if (overflow.isPresent()) {
      throw new Mistake(row, overflow::get);
    }
  }

  /** Names a value that would become infinite. The row may end with its label. */
  public Optional<String> overflow(double[] raw, Label label) {
    if (raw.length > columns.length
        && label instanceof Label.Value
        && !Float.isFinite(target(raw, label))) {
      return Optional.of(tooLarge(label.name(), raw[raw.length - 1]));
    }
    for (int k = 0; k < columns.length; k++) {
      if (columns[k] instanceof Column.Numeric numeric
          && Float.isInfinite(numeric.scaling().apply(raw[k]))) {
        return Optional.of(tooLarge(numeric.name(), raw[k]));
      }
    }
    return Optional.empty();
  }

  public static String tooLarge(String column, double value) {
    return "column %s: %s is too large to compute with; correct it".formatted(column, value);
  }
}
