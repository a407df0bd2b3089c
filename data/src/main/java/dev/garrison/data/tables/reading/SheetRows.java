package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.data.workbooks.MergedCells;
import dev.garrison.data.workbooks.SheetMarkup;
import dev.garrison.data.workbooks.UncomputedFormulas;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;

/**
 * The rows of a sheet, filled up to one width as in a CSV export, except under a privacy budget.
 */
final class SheetRows implements RowSource {
  /** The rows that decide the width. The header is among them. */
  private static final int FIRST_ROWS = 200;

  private final ReadableWorkbook workbook;
  private final Notes notes;
  private final Iterator<Row> lines;
  private final int width;
  private final boolean ragged;
  private final MergedCells merged;
  private final boolean fillsMerged;
  private final Optional<UncomputedFormulas> formulas;
  private long number;
  private boolean warnedOfWidth;
  private boolean warnedOfMerging;

  private SheetRows(
      ReadableWorkbook workbook,
      Sheet sheet,
      SheetMarkup markup,
      TableFormat given,
      boolean privately,
      Notes notes)
      throws IOException {
    this.workbook = workbook;
    this.notes = notes;
    ragged = privately;
    merged = markup.mergedCells();
    fillsMerged = privately || given.fillsMerged();
    formulas = Optional.of(new UncomputedFormulas()).filter(all -> markup.awaitsCalculation());
    SheetCells cells = new SheetCells(notes);
    Iterator<Row> all =
        sheet
            .openStream()
            .map(row -> line(row, cells))
            .filter(line -> line.line() > given.skipLines() && line.width() > 0)
            .iterator();
    List<Row> first = ImmutableList.copyOf(Iterators.limit(all, FIRST_ROWS));
    width = first.stream().mapToInt(Row::width).max().orElse(0);
    lines = Iterators.concat(first.iterator(), all);
  }

  static RowSource open(
      Path path, boolean hasStyles, TableFormat given, FileFormat.Expectation expected, Notes notes)
      throws IOException {
    ReadingOptions options = new ReadingOptions(hasStyles, false);
    ReadableWorkbook workbook = new ReadableWorkbook(path.toFile(), options);
    try {
      List<Sheet> sheets = workbook.getSheets().toList();
      Sheet sheet =
          given.sheet().isPresent()
              ? SheetChoice.named(sheets, given.sheet().get(), notes)
              : SheetChoice.likeliest(path, sheets, options, expected, notes);
      SheetMarkup markup = new SheetMarkup(path, sheet);
      Optional<InputStream> simplified = markup.simplified();
      if (simplified.isPresent()) {
        workbook.close();
        workbook = new ReadableWorkbook(simplified.get(), options);
        sheet = workbook.getSheet(sheet.getIndex()).orElseThrow();
      }
      return new SheetRows(workbook, sheet, markup, given, expected.privately(), notes);
    } catch (IOException | RuntimeException e) {
      workbook.close();
      throw e;
    }
  }

  private Row line(org.dhatim.fastexcel.reader.Row row, SheetCells cells) {
    // A file need not number its rows
    number = Math.max(number + 1, row.getRowNum());
    Object[] values = cells.of(row);
    if (row.isHidden() && values.length > 0) {
      notes.warn(
          "has hidden or filtered rows, which are read too; delete those that should not count");
    }
    formulas.ifPresent(all -> all.add(row));
    Object[] filled = merged.fill(number, values);
    if (!fillsMerged && !warnedOfMerging && !merged.filledIn(number, values).isEmpty()) {
      warnedOfMerging = true;
      notes.warn(
          "merged cells give their value only to their first row, so cells like %s count as missing; unmerge them and fill in each row",
          merged.filledIn(number, values));
    }
    return new Row(number, new StoredCells(fillsMerged ? filled : values));
  }

  @Override
  public Row next() {
    try {
      if (!lines.hasNext()) {
        formulas
            .map(UncomputedFormulas::addresses)
            .filter(found -> !found.isEmpty())
            .ifPresent(this::warnOfUncomputed);
        return null;
      }
      Row line = lines.next();
      if (ragged) {
        return line;
      }
      if (line.width() > width && !warnedOfWidth) {
        warnedOfWidth = true;
        notes.warn(
            "cells to the right of the table, as in line %d, are left out; if they are data, give their column a name",
            line.line());
      }
      return new Row(line.line(), ((StoredCells) line.cells()).resized(width));
    } catch (RuntimeException e) {
      throw WorkbookFormat.refusal(e, notes);
    }
  }

  private void warnOfUncomputed(List<String> addresses) {
    notes.warn(
        "formulas without a stored result, like %s, are read as the 0 that stands in for it; open the workbook in a spreadsheet program, recalculate it and save it",
        Notes.some(addresses));
  }

  @Override
  public void close() {
    UncheckedIo.run(workbook::close);
  }
}
