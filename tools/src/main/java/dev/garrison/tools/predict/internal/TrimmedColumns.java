package dev.garrison.tools.predict.internal;

import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.internal.output.KeptCell;
import dev.garrison.experiments.internal.output.KeptColumn;
import dev.garrison.experiments.internal.output.OutputColumn;
import dev.garrison.experiments.internal.output.TableWriter;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.logging.log4j.LogManager;

/** Passes a table on, and notes the kept columns whose cells lost blanks. Not thread-safe. */
final class TrimmedColumns implements TableWriter {
  private final TableWriter out;
  private final Set<String> trimmed = new LinkedHashSet<>();
  private List<KeptColumn> columns = List.of();

  TrimmedColumns(TableWriter out) {
    this.out = out;
  }

  @Override
  public void header(List<KeptColumn> kept, List<OutputColumn> own) throws IOException {
    columns = kept;
    out.header(kept, own);
  }

  @Override
  public void row(List<KeptCell> kept, List<String> cells) throws IOException {
    for (int k = 0; k < kept.size(); k++) {
      if (kept.get(k).trimmed()) {
        trimmed.add(columns.get(k).name());
      }
    }
    out.row(kept, cells);
  }

  @Override
  public List<String> changedColumns() {
    return out.changedColumns();
  }

  void warn() {
    if (!trimmed.isEmpty()) {
      LogManager.getLogger()
          .warn(
              "--keep {}: the blanks around unquoted cells are left out; if they are part of a key, add --keep-exact",
              Escape.oneLine(String.join(", ", trimmed)));
    }
  }
}
