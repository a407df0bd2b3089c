package dev.garrison.experiments.internal.output;

import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.Internal;
import java.io.IOException;
import java.util.List;

/** Writes CSV whose text a spreadsheet does not take for formulas. */
@Internal
public final class CsvWriter implements TableWriter {
  private final Appendable out;
  private final StringBuilder line = new StringBuilder();
  private List<OutputColumn> columns = List.of();

  /** The caller flushes and closes the output. */
  public CsvWriter(Appendable out) {
    this.out = out;
  }

  @Override
  public void header(List<OutputColumn> all) throws IOException {
    columns = all;
    out.append(Escape.csvRow(all.stream().map(OutputColumn::name).toList())).append('\n');
  }

  @Override
  public void row(List<String> cells) throws IOException {
    line.setLength(0);
    for (int k = 0; k < cells.size(); k++) {
      boolean text = columns.get(k).type() == OutputColumn.Type.TEXT;
      line.append(k == 0 ? "" : ",").append(text ? Escape.csv(cells.get(k)) : cells.get(k));
    }
    out.append(line.append('\n'));
  }
}
