package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.garrison.data.tables.inference.Inference;
import dev.garrison.data.tables.reading.Notes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/** A table with the calls that log its notes. Immutable. */
record UnloggedTable(Table table, List<Runnable> calls) {
  Table logged() {
    calls.forEach(Runnable::run);
    return table;
  }

  /** Returns the same table, which also tells of the split that was chosen for it. */
  UnloggedTable withSplit(ImmutableMap<String, String> arguments, List<String> reasons) {
    TableFindings findings = ((EncodedRows) table.train()).findings();
    findings.setChosenSplit(new TableFindings.ChosenSplit(arguments, reasons));
    List<String> lines =
        Lists.transform(reasons, reason -> findings.notes().about("chose " + reason));
    List<Runnable> all = new ArrayList<>();
    lines.forEach(line -> all.add(() -> LogManager.getLogger(Notes.class).info(line)));
    all.addAll(calls);
    ImmutableList<String> said = ImmutableList.copyOf(Iterables.concat(lines, table.notes()));
    return new UnloggedTable(new Table(table.schema(), table.train(), table.test(), said), all);
  }

  /** What the reading gives without {@code calendar:true}, if that argument was ignored. */
  Optional<UnloggedTable> withoutCalendar() {
    ImmutableList<String> notes =
        table.notes().stream()
            .filter(note -> !note.endsWith(Inference.NO_DATES))
            .collect(ImmutableList.toImmutableList());
    if (notes.size() == table.notes().size()) {
      return Optional.empty();
    }
    return Optional.of(
        new UnloggedTable(
            new Table(table.schema(), table.train(), table.test(), notes),
            calls.stream()
                .filter(call ->
                    !(call instanceof Notes.Line line) || !line.text().endsWith(Inference.NO_DATES))
                .toList()));
  }
}
