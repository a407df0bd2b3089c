package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import dev.garrison.data.leaks.LeakReview;
import java.util.List;
import java.util.Optional;

/** A table with the calls that log its notes. Immutable. */
record UnloggedTable(Table table, List<Runnable> calls) {
  Table logged() {
    calls.forEach(Runnable::run);
    return table;
  }

  /** Returns the same table, which no longer logs the advice to test on the latest rows. */
  UnloggedTable withoutTimeWarning() {
    Optional<String> advice =
        TableFindings.of(table.train())
            .flatMap(found -> found.review().timeOrder())
            .map(LeakReview.TimeOrder::doubt);
    return new UnloggedTable(
        table,
        calls.stream()
            .filter(
                call ->
                    !(call instanceof Notes.Line line
                        && advice.equals(Optional.of(line.group().text()))))
            .toList());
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
                .filter(
                    call ->
                        !(call instanceof Notes.Line line)
                            || !line.text().endsWith(Inference.NO_DATES))
                .toList()));
  }
}
