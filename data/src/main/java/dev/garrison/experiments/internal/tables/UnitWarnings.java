package dev.garrison.experiments.internal.tables;

import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.notes.Harm;
import dev.garrison.experiments.internal.notes.TableNote;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks a privacy budget's unit against a table. It needs no schema, and so no server. */
@Internal
public final class UnitWarnings {
  private UnitWarnings() {}

  /**
   * Lines for the member.
   *
   * @param unit empty under a budget for rows
   * @throws UserException if the file cannot be read as a table
   */
  public static List<String> of(TableRequest request, TableOptions options, Optional<String> unit) {
    Notes found = new Notes(request.file(), unlogged -> {});
    // The reading for a task logs the notes on the file's layout
    try (TableFile file =
        PrivateRecords.open(
            request.file(),
            unit.isPresent() ? request.format().orHeader(true) : request.format(),
            true,
            unit.filter(name -> options.mapping().isEmpty()),
            true,
            Mapping.of(options.mapping()),
            new Notes(request.file(), unlogged -> {}))) {
      if (unit.isEmpty()) {
        findPersons(file, found);
      } else if (file.names().find(Words.tidy(unit.get())).isEmpty()) {
        found.warn(UnitColumn.missing(file, unit.get()));
      } else {
        forEachRow(file, new UnitColumn(file, unit.get(), found)::checkSpelling);
      }
    }
    return found.lines();
  }

  private static void findPersons(TableFile file, Notes found) {
    PersonKeys persons = new PersonKeys(file.names(), Optional.empty());
    forEachRow(file, persons::add);
    persons
        .repeated()
        .forEach(
            (column, rows) ->
                found.add(
                    TableNote.ofColumn(
                        Harm.PRIVACY,
                        column,
                        "the privacy budget protects single rows, but up to %d rows share one %s; if that is a person, add unit:%s to the budget before any of it is spent",
                        rows,
                        column,
                        column)));
  }

  private static void forEachRow(TableFile file, Consumer<Row> action) {
    for (Row row = file.next(); row != null; row = file.next()) {
      if (row.width() == file.names().size()) {
        action.accept(row);
      }
    }
  }
}
