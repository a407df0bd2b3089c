package dev.garrison.data.output;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.util.List;

/** Takes a table's columns, and then its rows. One thread. */
public interface TableWriter {
  /**
   * Comes before the first row.
   *
   * @param kept the input's columns that are copied, which come first
   * @throws UserException if one of these has the name of another column
   */
  default void begin(List<KeptColumn> kept, List<OutputColumn> own) throws IOException {
    for (String name : kept.stream().map(KeptColumn::name).toList()) {
      if (own.stream().anyMatch(column -> column.name().equals(name))) {
        throw UserException.option(
            "keep", name, "the output has a column of that name; rename it in the input");
      }
    }
    header(kept, own);
  }

  /** Takes the columns from {@link #begin}. */
  void header(List<KeptColumn> kept, List<OutputColumn> own) throws IOException;

  /**
   * Takes the copied cells, and a text for each other column, which is empty if the cell is
   * missing.
   */
  void row(List<KeptCell> kept, List<String> cells) throws IOException;
}
