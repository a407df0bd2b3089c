package dev.garrison.data.tables.reading;

import com.google.common.collect.Maps;
import dev.garrison.core.text.Escape;
import dev.garrison.data.workbooks.SheetMarkup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** Finds a workbook's table among its sheets, past covers and lists of the columns. */
final class SheetChoice {
  private static final int ROWS = 100;

  /** How much a sheet's first rows look like the table. */
  private record Fit(long names, boolean wide, boolean values, boolean filled) {}

  private static final Comparator<Fit> BETTER =
      Comparator.comparingLong(Fit::names)
          .thenComparing(Fit::wide)
          .thenComparing(Fit::values)
          .thenComparing(Fit::filled);

  private SheetChoice() {}

  /** The sheet of a name, or else at a position from 0 on. */
  static Sheet named(List<Sheet> sheets, String name, Notes notes) {
    return Stream.concat(
            sheets.stream()
                .filter(sheet -> Words.tidy(sheet.getName()).equalsIgnoreCase(Words.tidy(name))),
            sheets.stream().filter(sheet -> Integer.toString(sheet.getIndex()).equals(name)))
        .findFirst()
        .orElseThrow(() ->
            notes.refusal(
                "has no sheet %s; give a position from 0 on, or one of %s",
                Escape.quoted(name), names(sheets)));
  }

  /** The first of the visible sheets that fit best. */
  static Sheet likeliest(
      Path path,
      List<Sheet> sheets,
      ReadingOptions options,
      FileFormat.Expectation expected,
      Notes notes)
      throws IOException {
    List<Sheet> visible =
        sheets.stream().filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE).toList();
    if (visible.size() == 1) {
      return visible.get(0);
    } else if (visible.isEmpty() || expected.privately()) {
      throw notes.refusal("has the sheets %s; choose one with sheet:NAME", names(sheets));
    }
    Set<String> wanted =
        expected.names().stream().map(ColumnNames::key).collect(Collectors.toSet());
    Map<Sheet, Fit> fits = new LinkedHashMap<>();
    for (Sheet sheet : visible) {
      fits.put(sheet, fit(path, sheet, options, wanted));
    }
    Fit best = Collections.max(fits.values(), BETTER);
    Sheet chosen = Maps.filterValues(fits, best::equals).keySet().iterator().next();
    fits.remove(chosen);
    String text =
        "reads the sheet %s, and not %s; sheet:NAME chooses another"
            .formatted(Escape.quoted(chosen.getName()), names(fits.keySet()));
    if (fits.values().stream().anyMatch(other -> other.wide() && other.names() == best.names())) {
      notes.warn(text);
    } else {
      notes.info(text);
    }
    return chosen;
  }

  /** Only a sheet whose first rows the library refuses is worth a simplified copy. */
  private static Fit fit(Path path, Sheet sheet, ReadingOptions options, Set<String> wanted)
      throws IOException {
    try {
      return fit(sheet, wanted);
    } catch (IllegalStateException refused) {
      try (ReadableWorkbook copy =
          new ReadableWorkbook(
              new SheetMarkup(path, sheet).simplified().orElseThrow(() -> refused), options)) {
        return fit(copy.getSheet(sheet.getIndex()).orElseThrow(), wanted);
      }
    }
  }

  private static Fit fit(Sheet sheet, Set<String> wanted) throws IOException {
    SheetCells cells = new SheetCells(Notes.unlogged(Path.of("")));
    try (Stream<org.dhatim.fastexcel.reader.Row> all = sheet.openStream()) {
      List<Row> rows =
          all.limit(ROWS)
              .map(row -> new Row(row.getRowNum(), new StoredCells(cells.of(row))))
              .toList();
      List<Row> wide = rows.stream().filter(row -> row.filled() > 1).toList();
      return new Fit(
          rows.stream().mapToLong(row -> ColumnNames.count(row, wanted)).max().orElse(0),
          wide.size() > 1,
          2 * wide.stream().filter(Layout::hasValues).count() > wide.size(),
          rows.stream().anyMatch(row -> row.filled() > 0));
    }
  }

  private static String names(Collection<Sheet> sheets) {
    return Notes.some(sheets.stream().map(Sheet::getName).toList());
  }
}
