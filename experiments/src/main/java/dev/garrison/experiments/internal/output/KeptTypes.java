package dev.garrison.experiments.internal.output;

import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.folders.PartFiles;
import dev.garrison.experiments.internal.parquet.ParquetTable;
import dev.garrison.experiments.internal.tables.TableReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The types that a Parquet input's columns keep when they are copied to a Parquet output. */
@Internal
public final class KeptTypes {
  private KeptTypes() {}

  /** Those of whole and floating-point numbers, by name; none for another kind of input. */
  public static Map<String, OutputColumn.Type> of(Path input) throws IOException {
    Map<String, OutputColumn.Type> types = new HashMap<>();
    if (TableReader.isParquet(input)) {
      try (ParquetTable table = new ParquetTable(input, PartFiles.of(input))) {
        table
            .plainNumbers()
            .forEach(
                (name, whole) ->
                    types.put(name, whole ? OutputColumn.Type.LONG : OutputColumn.Type.DOUBLE));
      } catch (UserException e) {
        throw new UserException(input + ": " + e.getMessage(), e);
      }
    }
    return types;
  }
}
