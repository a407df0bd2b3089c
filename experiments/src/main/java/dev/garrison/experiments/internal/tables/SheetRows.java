package dev.garrison.experiments.internal.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import dev.garrison.experiments.internal.workbooks.MergedCells;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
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

  private record Line(long number, List<Object> values) {}

  private final ReadableWorkbook workbook;
  private final Notes notes;
  private final Iterator<Line> lines;
  private final int width;
  private final boolean ragged;
  private final Optional<MergedCells> merged;
  private long number;
  private boolean warnedOfWidth;

  private SheetRows(
      Path path,
      ReadableWorkbook workbook,
      Sheet sheet,
      int skipped,
      boolean privately,
      Notes notes)
      throws IOException {
    this.workbook = workbook;
    this.notes = notes;
    ragged = privately;
    merged = privately ? Optional.of(new MergedCells(path, sheet)) : Optional.empty();
    SheetCells cells = new SheetCells(notes);
    Iterator<Line> all =
        sheet
            .openStream()
            .map(row -> line(row, cells))
            .filter(line -> line.number() > skipped && !line.values().isEmpty())
            .iterator();
    List<Line> first = ImmutableList.copyOf(Iterators.limit(all, FIRST_ROWS));
    width = first.stream().mapToInt(line -> line.values().size()).max().orElse(0);
    lines = Iterators.concat(first.iterator(), all);
  }

  static RowSource open(
      Path path, boolean hasStyles, TableFormat given, FileFormat.Expectation expected, Notes notes)
      throws IOException {
    ReadableWorkbook workbook =
        new ReadableWorkbook(path.toFile(), new ReadingOptions(hasStyles, false));
    try {
      List<Sheet> sheets = workbook.getSheets().toList();
      Sheet sheet =
          given.sheet().isPresent()
              ? SheetChoice.named(sheets, given.sheet().get(), notes)
              : SheetChoice.likeliest(sheets, expected, notes);
      return new SheetRows(path, workbook, sheet, given.skipLines(), expected.privately(), notes);
    } catch (IOException | RuntimeException e) {
      workbook.close();
      throw e;
    }
  }

  private Line line(org.dhatim.fastexcel.reader.Row row, SheetCells cells) {
    // A file need not number its rows
    number = Math.max(number + 1, row.getRowNum());
    Object[] values = cells.of(row);
    if (row.isHidden() && values.length > 0) {
      notes.warn(
          "has hidden or filtered rows, which are read too; delete those that should not count");
    }
    return new Line(
        number, Arrays.asList(merged.map(ranges -> ranges.fill(number, values)).orElse(values)));
  }

  @Override
  public Row next() {
    try {
      if (!lines.hasNext()) {
        return null;
      }
      Line line = lines.next();
      if (ragged) {
        return new Row(line.number(), new StoredCells(line.values().toArray()));
      }
      if (line.values().size() > width && !warnedOfWidth) {
        warnedOfWidth = true;
        notes.warn(
            "cells to the right of the table, as in line %d, are left out; if they are data, give their column a name"
                .formatted(line.number()));
      }
      return new Row(line.number(), new StoredCells(Arrays.copyOf(line.values().toArray(), width)));
    } catch (RuntimeException e) {
      throw WorkbookFormat.refusal(e, notes);
    }
  }

  @Override
  public void close() {
    try {
      workbook.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
