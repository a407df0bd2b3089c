package dev.garrison.experiments.inference;

import dev.garrison.core.UserException;
import dev.garrison.data.output.KeptCell;
import dev.garrison.data.output.KeptColumn;
import java.util.List;
import java.util.Map;

/** Unlabelled examples from a file or a folder, encoded and in order. One thread. */
public interface Examples extends AutoCloseable {
  /**
   * Reads the next ones, row-major.
   *
   * @return how many; fewer than asked for only at the end
   */
  int read(float[] inputs, int maxRows);

  /** The name of each example's file; empty if all are in one. */
  default List<String> files() {
    return List.of();
  }

  /** Keeps some columns of a table for {@link #nextKept}, and returns them. */
  default List<KeptColumn> keep(List<String> columns) {
    if (!columns.isEmpty()) {
      throw UserException.option("keep", "the input is not a table; leave the option out");
    }
    return List.of();
  }

  /** The kept cells of the next example among those that have been read. */
  default List<KeptCell> nextKept() {
    return List.of();
  }

  /** Returns the latest batch's rows for a model without text, by their positions. Ask once. */
  default Map<Integer, float[]> takeTextlessRows() {
    return Map.of();
  }

  @Override
  default void close() {}
}
