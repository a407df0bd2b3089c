package dev.garrison.data.tables.reading;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.cells.RowNames;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.parquet.ParquetTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One pass over the examples of a table's file, without titles, header and empty rows. */
public final class TableFile implements AutoCloseable {
  private static final int SAMPLE_ROWS = 1000;
  private static final int SAMPLE_BYTES = 16 << 20;
  private static final int BYTES_PER_CELL = 50;
  private static final Pattern FENCE = Pattern.compile("```\\w*");
  private static final Pattern TOTAL = Pattern.compile("(?i)(grand )?(totals?|sum|summe|gesamt):?");

  private final RowSource records;
  private final TableFormat format;
  private final Notes notes;

  /** Under a privacy budget, the names that the columns have or seem to have. */
  private final Optional<Row> apparent;

  private final Optional<Row> header;
  private final SecondHeader secondHeader;
  private final ColumnNames written;
  private final ColumnNames names;
  private final Map<Integer, Mapping.Entry> mapped;
  private final List<Row> sample;
  private final Set<Integer> replaced = new HashSet<>();
  private final FileSources sources = new FileSources();
  private UnreachedColumns unreached = UnreachedColumns.NONE;
  private Iterator<Row> ahead;
  private Set<Long> leftOut = Set.of();
  private boolean narrow = true;
  private Row last;
  private boolean closed;
  private boolean reordered;
  private long skipped;
  private long firstSkipped = Long.MAX_VALUE;

  /** The lines with several empty cells that have been read, and not given as examples. */
  private final RangeSet<Long> emptyRows = TreeRangeSet.create();

  private boolean keepsEmptyRows;
  private Row afterEmptyRows;

  private TableFile(
      RowSource records,
      TableFormat format,
      List<String> expected,
      boolean numericNames,
      Mapping mapping,
      Notes notes) {
    apparent = Optional.empty();
    this.records = records;
    this.format = format;
    this.notes = notes;
    List<Row> first = firstRows();
    if (first.isEmpty()) {
      throw notes.refusal("is empty; it needs a row per example");
    }
    Layout layout = new Layout(first, notes);
    boolean stated = records.header().isPresent();
    boolean supplied = !stated && mapping.suppliesHeader(first);
    Optional<Boolean> named = supplied ? Optional.of(false) : format.header();
    Layout.Start start =
        stated
            ? new Layout.Start(0, true)
            : format.literal()
                ? layout.literal(named, expected, separator())
                : layout.find(named, expected, numericNames);
    Row top = first.get(start.titles());
    if (start.titles() > 0) {
      notes.info("the table begins in line %d; the text above it is skipped", top.line());
    }
    header = start.header() ? Optional.of(top) : Optional.empty();
    sample =
        new ArrayList<>(first.subList(start.titles() + (start.header() ? 1 : 0), first.size()));
    if (supplied) {
      written =
          new ColumnNames(Optional.of(mapping.header(top.width(), notes)), top.width(), notes);
    } else if (lacksIndexName(top)) {
      notes.warn(
          "line %d has one name too few, so each row's first cell is taken for its name or number, as R writes it; otherwise add the name",
          top.line());
      written = new ColumnNames(Optional.of(top.afterIndex()), top.width() + 1, notes);
    } else {
      written = new ColumnNames(header, width(top), notes);
      if (start.header() && !format.literal() && isText() && written.size() == top.width()) {
        unreached = UnreachedColumns.of(top, sample);
        unreached.warn(written, notes);
      }
    }
    mapped = mapping.match(written, notes);
    names = mapped.isEmpty() ? written : renamed();
    sample.replaceAll(this::map);
    ahead = sample.iterator();
    secondHeader = secondHeader();
    notes.hold();
  }

  private TableFile(
      RowSource records,
      Optional<Row> header,
      Row apparent,
      TableFormat format,
      Mapping mapping,
      Notes notes) {
    this.records = records;
    this.header = header;
    this.apparent = Optional.of(apparent);
    this.format = format;
    this.notes = notes;
    written = new ColumnNames(header, apparent.width(), notes);
    mapped = mapping.comparing(new CanonicalCells(format)::key).match(written, notes);
    names = mapped.isEmpty() ? written : renamed();
    sample = List.of();
    ahead = sample.iterator();
    secondHeader = secondHeader();
    notes.hold();
  }

  private SecondHeader secondHeader() {
    boolean amongRows = header.isPresent() && records.header().isEmpty();
    return new SecondHeader(amongRows ? header.get().cells() : List.of());
  }

  private ColumnNames renamed() {
    List<String> cells = new ArrayList<>(written.asWritten());
    mapped.forEach((k, entry) -> cells.set(k, entry.name()));
    return new ColumnNames(Optional.of(new Row(headerLine(), cells)), cells.size(), notes);
  }

  /** Completes a row as it is written, and applies the mapping. */
  private Row map(Row read) {
    Row row = read == null || header.isEmpty() ? read : unreached.pad(read, header.get());
    if (row == null || mapped.isEmpty() || row.width() != written.size()) {
      return row;
    }
    List<String> cells = new ArrayList<>(row.cells());
    mapped.forEach((k, entry) -> {
      if (!replaced.contains(k) && entry.replaces(cells.get(k))) {
        replaced.add(k);
      }
      cells.set(k, entry.replace(cells.get(k)));
    });
    return new Row(row.line(), cells, row.cells(), row.lineBreaks());
  }

  /** What the mapping says about a column. */
  public Optional<Mapping.Entry> mappingOf(int position) {
    return Optional.ofNullable(mapped.get(position));
  }

  /** Once all rows are read, warns of the columns in which the mapping found nothing to replace. */
  public void warnOfUnusedValues() {
    mapped.forEach((k, entry) -> {
      if (!entry.replacements().isEmpty()
          && !replaced.contains(k)
          && (!sample.isEmpty() || last != null)) {
        new FileColumn(this, k)
            .warn(
                "%s: no cell matches the mapping's values (%s); if they are meant for cells like %s, correct the mapping",
                Notes.some(entry.cells().words()),
                Escape.quoted(Iterables.getFirst(sample, last).cell(k)));
      }
    });
  }

  /** How the mapping converts a column's numbers, if it does. */
  Optional<DoubleUnaryOperator> conversion(String column) {
    return names.find(column).map(mapped::get).flatMap(Mapping.Entry::conversion);
  }

  /** The kind that the file states for a column, unless the mapping changes its cells. */
  public Optional<Kind> statedKind(int position) {
    Mapping.Entry entry = mapped.get(position);
    return entry == null || (entry.replacements().isEmpty() && entry.conversion().isEmpty())
        ? records.kind(position)
        : Optional.empty();
  }

  /** The number of examples if the file states it, and otherwise 0. */
  public long statedRows() {
    return parquet().map(ParquetTable::rows).orElse(0L);
  }

  Optional<ParquetTable> parquet() {
    return records.parquet();
  }

  boolean isText() {
    return records instanceof Records;
  }

  public boolean isDuration(int position) {
    return parquet().filter(table -> table.isDuration(table.name(position))).isPresent();
  }

  public boolean isNested(int position) {
    return records.isNested(position);
  }

  /** Refuses the columns that are to be used, but hold lists or the like. */
  public void checkFlat(int... positions) {
    notes.refuseIfAny(
        IntStream.of(positions)
            .filter(this::isNested)
            .mapToObj(k -> new FileColumn(this, k))
            .map(column ->
                column.warning(
                    "%s is nested, such as a list, a map or a struct; flatten it, or leave it out with %s",
                    column.argument(Kind.DROP)))
            .toList());
  }

  /** The columns before the mapping renamed any. */
  ColumnNames writtenNames() {
    return written;
  }

  /** As from R's write.table: each row has one more cell than the header, and its own first one. */
  private boolean lacksIndexName(Row top) {
    return header.isPresent()
        && !format.literal()
        && records instanceof Records text
        && sample.stream().allMatch(row -> row.width() == top.width() + 1)
        && sample.stream().anyMatch(row -> !row.cell(top.width()).isEmpty())
        && sample.stream().map(row -> row.cell(0)).distinct().count() == sample.size()
        && RowNames.explainExtraCell(
            top.cells(), Lists.transform(sample, Row::cells), separator(), text.beginning());
  }

  /** Whether it is a workbook whose merged cells give their value to each of their rows. */
  public boolean fillsMerged() {
    return format.fillsMerged() && records instanceof SheetRows;
  }

  /**
   * Opens a file and finds its layout.
   *
   * @param expected names that help to find the header
   * @param numericNames whether a row with numbers may be taken for the header
   */
  public static TableFile open(
      Path file,
      TableFormat format,
      List<String> expected,
      boolean numericNames,
      Mapping mapping,
      Notes notes) {
    List<String> sources = mapping.sources(expected);
    RowSource records =
        FileFormat.rows(file, format, new FileFormat.Expectation(sources, false), notes);
    return Closing.onFailure(
        records::close,
        () -> new TableFile(records, format, sources, numericNames, mapping, notes));
  }

  /** Reads a source that states its header. */
  public static TableFile of(RowSource rows, TableFormat format, Notes notes) {
    return Closing.onFailure(
        rows::close, () -> new TableFile(rows, format, List.of(), false, Mapping.NONE, notes));
  }

  /** Reads rows whose layout is settled, and offers no {@link #sample} to guess from. */
  static TableFile ofPrivate(
      RowSource rows,
      Optional<Row> header,
      Row apparent,
      TableFormat format,
      Mapping mapping,
      Notes notes) {
    return Closing.onFailure(
        rows::close, () -> new TableFile(rows, header, apparent, format, mapping, notes));
  }

  private List<Row> firstRows() {
    List<Row> rows = new ArrayList<>(records.header().stream().toList());
    long bytes = 0;
    for (Row row = nextFilled(); row != null; row = nextFilled()) {
      rows.add(row);
      bytes += row.cells().stream().mapToLong(cell -> cell.length() + BYTES_PER_CELL).sum();
      if (rows.size() == SAMPLE_ROWS || bytes > SAMPLE_BYTES) {
        break;
      }
    }
    if (records.header().isPresent()) {
      return rows;
    } else if (!narrow && !format.literal()) {
      rows.removeIf(row -> row.filled() == 0);
    }
    return rows.stream().dropWhile(row -> row.filled() == 0 && !format.literal()).toList();
  }

  /** Only the header, or only the other rows, may end with spare separators. */
  private int width(Row top) {
    int usual = Separators.commonest(sample.stream().map(Row::width).toList());
    int common = Math.min(usual, top.width());
    boolean spare =
        Stream.concat(Stream.of(top), sample.stream())
            .allMatch(row -> row.cells().stream().skip(common).allMatch(String::isEmpty));
    return header.isPresent() && spare ? usual : top.width();
  }

  /** Passes over some lines as if the file lacked them. To be called before {@link #next}. */
  public TableFile without(Set<Long> lines) {
    if (!lines.isEmpty()) {
      leftOut = lines;
      sample.removeIf(row -> lines.contains(row.line()));
      ahead = sample.iterator();
    }
    return this;
  }

  /**
   * Makes an example of each row of empty cells below the header, as pandas does. A blank line is
   * still skipped. To be called before {@link #next}.
   */
  public TableFile keepingEmptyRows() {
    keepsEmptyRows = true;
    emptyRows.remove(Range.lessThan(headerLine() + 1));
    return this;
  }

  /** The next example, or null at the end. Its width is not checked. */
  public Row next() {
    Row row = afterEmptyRows == null ? nextExample() : afterEmptyRows;
    afterEmptyRows = null;
    if (keepsEmptyRows && !emptyRows.isEmpty()) {
      long line = emptyRows.span().lowerEndpoint();
      if (row == null || line < row.line()) {
        emptyRows.remove(Range.lessThan(line + 1));
        afterEmptyRows = row;
        return sources.attach(new Row(line, Collections.nCopies(names.size(), "")), names.size());
      }
    }
    if (row == null) {
      tellAtEnd();
      return null;
    }
    return sources.attach(row, names.size());
  }

  private Row nextExample() {
    while (true) {
      Row row = ahead.hasNext() ? ahead.next() : map(nextFilled());
      if (row == null) {
        return null;
      } else if (leftOut.contains(row.line())) {
        continue;
      } else if (!repeatsHeader(row)) {
        checkOrder(row);
        last = row;
        return row;
      }
      skip(row);
    }
  }

  /**
   * Refuses a second header that moves columns. It only warns among rows of words, where an example
   * could look the same, in the literal reading, and under a privacy budget, where a refusal would
   * reveal a row.
   */
  private void checkOrder(Row row) {
    if (!reordered && secondHeader.reorders(row)) {
      reordered = true;
      if (!isPrivate()
          && !format.literal()
          && row.filled() == row.width()
          && sample.stream().anyMatch(Layout::hasValues)) {
        throw notes.refusal(secondHeader.note(row).text());
      }
      notes.add(secondHeader.note(row));
    }
  }

  /** As where files were concatenated. Numbers as names, or one name, could be an example too. */
  private boolean repeatsHeader(Row row) {
    return !format.literal()
        && records.header().isEmpty()
        && !narrow
        && header.isPresent()
        && row.written().equals(header.get().cells())
        && !Numbers.read(row.cell(1)).isValid();
  }

  private Row nextFilled() {
    if (isPrivate() || records.header().isPresent()) {
      return records.next();
    }
    for (Row row = records.next(); row != null; row = records.next()) {
      narrow &= row.width() <= 1;
      // In a table of one column, "" is an example with a missing cell
      boolean empty =
          row.filled() == 0 ? !narrow : row.width() == 1 && FENCE.matcher(row.cell(0)).matches();
      if (format.literal() || !empty) {
        return row;
      } else if (row.width() > 1) {
        emptyRows.add(Range.closedOpen(row.line(), row.line() + 1));
      } else {
        skip(row);
      }
    }
    return null;
  }

  private void skip(Row row) {
    skipped++;
    firstSkipped = Math.min(firstSkipped, row.line());
  }

  private void warnOfJoinedRows() {
    if (records instanceof Records text) {
      text.joinedRows().warning().ifPresent(notes::add);
      if (text.joinedRows().mayHideRows()) {
        notes.addSharedChoice(SharedChoice.JOINED_ROWS, 0);
      }
    }
  }

  private void tellAtEnd() {
    warnOfJoinedRows();
    for (Range<Long> lines : emptyRows.asRanges()) {
      skipped += lines.upperEndpoint() - lines.lowerEndpoint();
      firstSkipped = Math.min(firstSkipped, lines.lowerEndpoint());
    }
    emptyRows.clear();
    if (skipped > 0) {
      notes.info(
          "skipped %s without data (the first in line %d)",
          Phrases.count(skipped, "row"), firstSkipped);
    }
    totalsWarning().ifPresent(notes::add);
  }

  /** Returns a warning if the last row that was read begins with a word for a total. */
  public Optional<TableNote> totalsWarning() {
    String first = last == null ? "" : Iterables.find(last.cells(), cell -> !cell.isEmpty(), "");
    if (!TOTAL.matcher(first).matches()) {
      return Optional.empty();
    }
    return Optional.of(
        TableNote.of(
            Harm.MISREAD,
            "line %d begins with %s; if it holds totals, delete it",
            last.line(),
            Escape.quoted(first)));
  }

  /** Refuses a row with too many or too few cells. */
  public void checkWidth(Row row) throws Mistake {
    if (row.width() != names.size()) {
      throw new Mistake(
          row,
          () ->
              "expected %d cells, as in the first %s, got %d; correct it (a cell with a separator in it needs quotes)"
                  .formatted(
                      names.size() - unreached.count(),
                      unreached.count() > 0 ? "rows" : "line",
                      row.width() - unreached.count()));
    }
  }

  /** Returns whether the rows end before a column. */
  boolean isUnreached(int position) {
    return unreached.includes(position, names);
  }

  /** A mistake's message, with its likely cause if the row looks like a second header. */
  public String explain(Row row, Mistake mistake) {
    return secondHeader.matches(row)
        ? secondHeader.note(row).text()
        : mistake.getMessage()
            + (holdsUnits(row) ? "; if this line holds units or more names, delete it" : "");
  }

  /** Returns whether a row that cannot be read seems to hold names or units. */
  boolean isHeading(Row row) {
    return secondHeader.matches(row) || holdsUnits(row);
  }

  private boolean holdsUnits(Row row) {
    return header.isPresent()
        && sample.size() > 1
        && row.from("").equals(sample.get(0))
        && !Layout.hasValues(row)
        && Layout.hasValues(sample.get(1));
  }

  /** The first examples, which {@link #next} gives too. */
  public List<Row> sample() {
    return sample;
  }

  /** A column's cells in the {@link #sample}. */
  public Stream<String> sampled(int position) {
    return sample.stream().map(row -> row.cell(position));
  }

  /** Whether it is read under a privacy budget. */
  boolean isPrivate() {
    return apparent.isPresent();
  }

  /** A private table's name for a column, also if a schema takes the header for a row. */
  public String apparentName(int position) {
    return header.isPresent() ? names.get(position) : apparent.orElseThrow().cell(position);
  }

  /** Numbers a schema's words, by which a private table's cells are told apart only by value. */
  public Vocabulary vocabulary(List<String> words) {
    return isPrivate()
        ? Vocabulary.byKey(words, new CanonicalCells(format)::key)
        : new Vocabulary(words, format.literal());
  }

  /** 0 without a header. */
  public long headerLine() {
    return header.map(Row::line).orElse(0L);
  }

  public FileSources sources() {
    return sources;
  }

  public ColumnNames names() {
    return names;
  }

  public TableFormat format() {
    return format;
  }

  public char separator() {
    return records.separator();
  }

  public Notes notes() {
    return notes;
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      warnOfJoinedRows();
      notes.release();
    }
    records.close();
  }

  /** Returns the remaining examples, whose width is not checked. */
  public Stream<Row> rows() {
    return Stream.generate(this::next).takeWhile(Objects::nonNull);
  }

  /** Returns those of the remaining examples that have a cell for each column. */
  public Stream<Row> wholeRows() {
    return rows().filter(row -> row.width() == names.size());
  }
}
