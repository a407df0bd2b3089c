package dev.garrison.experiments.internal.output;

import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.Internal;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes CSV whose text a spreadsheet does not take for formulas. */
@Internal
public final class CsvWriter implements TableWriter {
  private final Appendable out;
  private final StringBuilder line = new StringBuilder();
  private final boolean exact;
  private final Set<String> changed = new LinkedHashSet<>();
  private List<String> keptNames = List.of();
  private List<OutputColumn> columns = List.of();

  /** The caller flushes and closes the output. */
  public CsvWriter(Appendable out) {
    this(out, false);
  }

  /** With {@code exact}, kept cells are neither mapped nor guarded against spreadsheets. */
  public CsvWriter(Appendable out, boolean exact) {
    this.out = out;
    this.exact = exact;
  }

  @Override
  public void header(List<KeptColumn> kept, List<OutputColumn> own) throws IOException {
    columns = own;
    keptNames = kept.stream().map(KeptColumn::name).toList();
    Stream<String> names = Stream.concat(keptNames.stream(), own.stream().map(OutputColumn::name));
    out.append(Escape.csvRow(names.toList())).append('\n');
  }

  @Override
  public void row(List<KeptCell> kept, List<String> cells) throws IOException {
    line.setLength(0);
    for (int k = 0; k < kept.size(); k++) {
      Optional<String> text = exact ? kept.get(k).stored() : kept.get(k).mapped();
      line.append(text.isPresent() ? quoted(text.get(), keptNames.get(k)) : "").append(',');
    }
    for (int k = 0; k < cells.size(); k++) {
      boolean text = columns.get(k).type() == OutputColumn.Type.TEXT;
      line.append(k == 0 ? "" : ",").append(text ? Escape.csv(cells.get(k)) : cells.get(k));
    }
    out.append(line.append('\n'));
  }

  private String quoted(String text, String column) {
    if (text.isEmpty()) {
      // The quotes tell an empty string from a missing cell
      return "\"\"";
    }
    String unchanged = Escape.csvQuoted(text);
    String cell = exact ? unchanged : Escape.csv(text);
    if (!cell.equals(unchanged)) {
      changed.add(column);
    }
    return cell;
  }

  @Override
  public List<String> changedColumns() {
    return List.copyOf(changed);
  }
}
