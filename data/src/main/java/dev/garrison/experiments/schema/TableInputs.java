package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import dev.garrison.core.marks.Internal;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rows of a table. The inputs of its columns follow each other in this order, whatever the file's.
 *
 * @param columns that are inputs
 * @param ignored names of the columns that are left out; a file need not have them
 * @param missing what becomes of a training row with a missing cell
 * @param notation how cells are written
 */
public record TableInputs(
    ImmutableList<Column> columns,
    ImmutableList<String> ignored,
    Missing missing,
    Notation notation)
    implements Inputs {
  /** What becomes of a training row with a missing cell. */
  public enum Missing {
    /** The table is refused. */
    REFUSE,
    /** The cell gets its column's fill value, which is the mean unless it was edited. */
    MEAN,
    /** The row is left out. */
    DROP
  }

  /** Checks that there is an input, and that no name occurs twice. */
  public TableInputs {
    if (columns.stream().allMatch(column -> column.width() == 0)) {
      throw new IllegalArgumentException("columns: expected at least one input, got none");
    }
    Checks.distinct("column", names(columns, ignored));
  }

  /** Returns a copy with other input columns. */
  @Internal
  public TableInputs withColumns(List<Column> others) {
    return new TableInputs(ImmutableList.copyOf(others), ignored, missing, notation);
  }

  /** Names of the input columns, then of the ignored ones. */
  public ImmutableList<String> names() {
    return names(columns, ignored);
  }

  private static ImmutableList<String> names(List<Column> columns, List<String> ignored) {
    return Stream.concat(columns.stream().map(Column::name), ignored.stream())
        .collect(ImmutableList.toImmutableList());
  }

  /** Number of inputs that a row becomes. */
  public int width() {
    return Ints.saturatedCast(columns.stream().mapToLong(Column::width).sum());
  }

  /** Returns the columns of free text and of sparse vectors, in order. */
  @Internal
  public List<Column> textColumns() {
    return columns.stream().filter(Column.Sparse.class::isInstance).toList();
  }

  @Override
  public ImmutableList<Integer> shape() {
    return ImmutableList.of(width());
  }
}
