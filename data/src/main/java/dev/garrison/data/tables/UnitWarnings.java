package dev.garrison.data.tables;

import dev.garrison.core.UserException;
import dev.garrison.data.tables.reading.Mapping;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.PersonKeys;
import dev.garrison.data.tables.reading.PrivateRecords;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.data.tables.reading.UnitColumn;
import dev.garrison.data.tables.reading.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks a privacy budget's unit against a table. It needs no schema, and so no server. */
public final class UnitWarnings {
  private UnitWarnings() {}

  /**
   * Lines for the member.
   *
   * @throws UserException if the file cannot be read as a table
   */
  public static List<String> of(TableRequest request, TableOptions options, String unit) {
    Notes found = Notes.unlogged(request.file());
    try (TableFile file = open(request, options, Optional.of(unit))) {
      if (file.names().find(Words.tidy(unit)).isEmpty()) {
        found.warn(UnitColumn.missing(file, unit));
      } else {
        file.wholeRows().forEach(new UnitColumn(file, unit, found)::checkSpelling);
      }
    }
    return found.lines();
  }

  /**
   * Returns the most rows of one person, for each column that seems to name persons with several.
   *
   * @throws UserException if the file cannot be read as a table
   */
  public static Map<String, Integer> repeatedKeys(TableRequest request, TableOptions options) {
    try (TableFile file = open(request, options, Optional.empty())) {
      PersonKeys persons = new PersonKeys(file.names(), Optional.empty());
      file.wholeRows().forEach(persons::add);
      return persons.repeated();
    }
  }

  private static TableFile open(TableRequest request, TableOptions options, Optional<String> unit) {
    // The reading for a task logs the notes on the file's layout
    return PrivateRecords.open(
        request.file(),
        unit.isPresent() ? request.format().orHeader(true) : request.format(),
        true,
        unit.filter(name -> options.mapping().isEmpty()),
        true,
        Mapping.of(options.mapping()),
        Notes.unlogged(request.file()));
  }
}
