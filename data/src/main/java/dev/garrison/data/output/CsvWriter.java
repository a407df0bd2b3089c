package dev.garrison.data.output;

import dev.garrison.core.text.Escape;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Writes CSV. Kept cells stay as they are, and a spreadsheet takes no other text for a formula. */
public final class CsvWriter implements TableWriter {
  private final Appendable out;
  private final StringBuilder line = new StringBuilder();
  private List<OutputColumn> columns = List.of();

  /** The caller flushes and closes the output. */
  public CsvWriter(Appendable out) {
    this.out = out;
  }

  @Override
  public void header(List<KeptColumn> kept, List<OutputColumn> own) throws IOException {
    columns = own;
    Stream<String> names =
        Stream.concat(kept.stream().map(KeptColumn::name), own.stream().map(OutputColumn::name));
    out.append(Escape.csvRow(names.toList())).append('\n');
  }

  @Override
  public void row(List<KeptCell> kept, List<String> cells) throws IOException {
    line.setLength(0);
    for (KeptCell cell : kept) {
      line.append(cell.text().map(CsvWriter::quoted).orElse("")).append(',');
    }
    for (int k = 0; k < cells.size(); k++) {
      boolean text = columns.get(k).type() == OutputColumn.Type.TEXT;
      line.append(k == 0 ? "" : ",").append(text ? Escape.csv(cells.get(k)) : cells.get(k));
    }
    out.append(line.append('\n'));
  }

  private static String quoted(String text) {
    // The quotes tell an empty string from a missing cell
    return text.isEmpty() ? "\"\"" : Escape.csvQuoted(text);
  }
}
