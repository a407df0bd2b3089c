package dev.garrison.experiments.internal.output;

import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Takes a table's columns, and then its rows. One thread. */
@Internal
public interface TableWriter {
  /**
   * Comes before the first row.
   *
   * @param kept the names of the input's columns that are copied, which come first
   * @throws UserException if one of these has the name of another column
   */
  default void begin(List<String> kept, List<OutputColumn> own) throws IOException {
    List<OutputColumn> all = new ArrayList<>();
    for (String name : kept) {
      if (own.stream().anyMatch(column -> column.name().equals(name))) {
        throw UserException.option(
            "keep", name, "the output has a column of that name; rename it in the input");
      }
      all.add(new OutputColumn(name, typeOfKept(name)));
    }
    all.addAll(own);
    header(all);
  }

  /** The type that a copied column gets. */
  default OutputColumn.Type typeOfKept(String name) {
    return OutputColumn.Type.TEXT;
  }

  /** Takes all columns from {@link #begin}. */
  void header(List<OutputColumn> columns) throws IOException;

  /** Takes a text for each column, which is empty if the cell is missing. */
  void row(List<String> cells) throws IOException;
}
