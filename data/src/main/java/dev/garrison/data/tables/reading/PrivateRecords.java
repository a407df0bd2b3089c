package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The rows of a text or a sheet under a privacy budget. Given the {@link PrivateLayout}, each row's
 * cells depend on that row alone. One thread.
 */
public final class PrivateRecords implements RowSource {
  private static final FileFormat.Expectation NO_NAMES =
      new FileFormat.Expectation(List.of(), true);

  private final RowSource source;
  private final PrivateLayout layout;
  private final boolean lineBreaks;
  private final Notes notes;
  private Optional<Row> header = Optional.empty();

  private PrivateRecords(RowSource source, PrivateLayout layout, boolean lineBreaks, Notes notes) {
    this.source = source;
    this.layout = layout;
    this.lineBreaks = lineBreaks;
    this.notes = notes;
  }

  /**
   * Opens a table of any format.
   *
   * @param named whether a header is expected, if the format leaves that open
   * @param unit the unit's column, unless a mapping may have given it that name
   * @param lineBreaks whether the member vouches for the quotes around cells of several lines
   */
  public static TableFile open(
      Path path,
      TableFormat format,
      boolean named,
      Optional<String> unit,
      boolean lineBreaks,
      Mapping mapping,
      Notes notes) {
    RowSource first = FileFormat.rows(path, format, NO_NAMES, notes);
    if (first.header().isPresent()) {
      Row names = first.header().get();
      return TableFile.ofPrivate(first, first.header(), names, format, mapping, notes);
    }
    LayoutFinder finder;
    try (first) {
      finder = new LayoutFinder(first, notes);
    }
    Optional<PrivateLayout> usual = finder.usual();
    boolean supplied = mapping.suppliesHeader(usual.stream().map(PrivateLayout::top).toList());
    boolean mayHaveHeader =
        !supplied && format.header().orElse(usual.filter(finder::beginsWithExample).isEmpty());
    boolean hasHeader = mayHaveHeader && format.header().orElse(named);
    // The schema has no say here, since finding a layout can end in a refusal
    PrivateLayout layout = mayHaveHeader ? finder.withHeader(unit) : finder.withoutHeader();
    Row top = layout.top();
    int skipped = hasHeader ? Math.toIntExact(top.line() - 1) : format.skipLines();
    if (skipped > format.skipLines()) {
      notes.info("the table begins in line %d; the text above it is skipped", top.line());
    }
    Optional<Row> names =
        supplied ? Optional.of(mapping.header(top.width(), notes)) : Optional.empty();
    // A schema that goes by positions must not get past the names that a file seems to have
    Row apparent =
        new Row(
            0,
            IntStream.range(0, top.width() + (layout.numbered() ? 1 : 0))
                .mapToObj(k -> mayHaveHeader ? layout.name(k) : Integer.toString(k))
                .toList());
    PrivateRecords rows =
        new PrivateRecords(
            FileFormat.rows(path, exactly(format, layout, skipped), NO_NAMES, notes),
            layout,
            lineBreaks,
            notes);
    if (hasHeader) {
      names = Optional.of(Closing.onFailure(rows::close, rows::readHeader));
    }
    return TableFile.ofPrivate(rows, names, names.orElse(apparent), format, mapping, notes);
  }

  /** Literal, since tidying a cell would hide the line breaks at its ends. */
  private static TableFormat exactly(TableFormat format, PrivateLayout layout, int skipped) {
    return new TableFormat(
        Optional.of(layout.separator()).filter(sign -> sign != PrivateLayout.SHEET),
        Optional.empty(),
        format.decimal(),
        format.dates(),
        format.encoding(),
        skipped,
        true,
        format.sheet(),
        false);
  }

  private Row readHeader() {
    Row names = tidy(source.next());
    header = Optional.of(names);
    return layout.numbered() ? names.afterIndex() : names;
  }

  @Override
  public Row next() {
    for (Row read = source.next(); read != null; read = source.next()) {
      Row row = tidy(read);
      boolean repeatsHeader =
          header.map(Row::cells).equals(Optional.of(row.cells())) && !Layout.hasValues(row);
      if (PrivateLayout.extent(row) > 0 && !repeatsHeader) {
        return fitted(row);
      }
    }
    return null;
  }

  /** Adds or drops spare cells at a row's end. */
  private Row fitted(Row row) {
    int width = header.orElse(layout.top()).width() + (layout.numbered() ? 1 : 0);
    if (row.width() == width) {
      return row;
    } else if (row.cells() instanceof StoredCells cells) {
      return new Row(row.line(), cells.resized(width));
    }
    int needed = layout.numbered() ? width : header.map(PrivateLayout::extent).orElse(width);
    return PrivateLayout.fits(row, width, needed)
        ? new Row(row.line(), IntStream.range(0, width).mapToObj(row::cell).toList())
        : row;
  }

  private Row tidy(Row row) {
    if (layout.separator() == PrivateLayout.SHEET) {
      return row;
    } else if (!lineBreaks) {
      checkQuotes(row);
    }
    return new Row(row.line(), row.cells().stream().map(Words::tidy).toList());
  }

  /**
   * Two stray quotation marks make one cell of the rows between them. So an inner line of a row
   * must be too short to be a row itself, and so must its first or its last line.
   */
  private void checkQuotes(Row row) {
    String text = String.join(String.valueOf(layout.separator()), row.cells());
    int needed = header.map(PrivateLayout::extent).orElse(layout.top().width());
    List<Boolean> full =
        text.lines()
            .map(line -> CharMatcher.is(layout.separator()).countIn(line) + 1 >= needed)
            .toList();
    int last = full.size() - 1;
    if (last > 0 && ((full.get(0) && full.get(last)) || full.subList(1, last).contains(true))) {
      throw notes.refusal(
          "lines %d to %d look like several rows, but quotation marks join them, so that one row could hide others from the privacy budget; remove the stray mark, or say line-breaks:true if a program quoted the cells",
          row.line() - last, row.line());
    }
  }

  @Override
  public char separator() {
    return source.separator();
  }

  @Override
  public void close() {
    source.close();
  }
}
