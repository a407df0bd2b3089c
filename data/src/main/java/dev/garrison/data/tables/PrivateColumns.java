package dev.garrison.data.tables;

import com.google.common.primitives.Ints;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.ListArgument;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.Convention;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Layout;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Readings;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.Notation;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Keeps a schema from the columns whose values could all change with one row. One thread.
 *
 * <p>The site's own schema may use a column that is named like row numbers, unless it has more
 * distinct whole numbers than half the rows. A server's schema may use one if over a tenth of its
 * cells have fractions. It may also use {@code index} or {@code idx} if half the cells repeat an
 * earlier one, and at most three quarters exceed the cell above.
 */
final class PrivateColumns {
  private static final String INDEX =
      "(?i)|unnamed:[ _]\\d+.*|index(\\.\\d+|_[xy])?|idx|level_\\d|__index_level_\\d+__|_?row[ _.]?(id|no|nr|num|number|index|names?)|rn|#|\\.\\.\\.1";
  private static final String INDEX_OR_KEY = INDEX + "|id|nr\\.?|no\\.|seq";
  private static final String INDEX_OR_SCORE = "(?i)index|idx";
  private static final int FEWEST_ROWS = 10;

  private final TableFile file;
  private final Set<Integer> dropped = new HashSet<>();
  private final Set<Integer> declared = new HashSet<>();

  PrivateColumns(TableRequest request, TableFile file) {
    this.file = file;
    for (Kind kind : request.kinds().keySet()) {
      for (String name : request.named(kind, file.names())) {
        position(name).ifPresent((kind == Kind.DROP ? dropped : declared)::add);
      }
    }
    position(request.label()).ifPresent(declared::add);
  }

  private Optional<Integer> position(String name) {
    return file.names()
        .find(name)
        .or(() ->
            IntStream.range(0, file.names().size())
                .boxed()
                .filter(k -> file.apparentName(k).equalsIgnoreCase(name))
                .findFirst())
        .or(() -> Optional.ofNullable(Ints.tryParse(name)))
        .or(() -> Optional.of(file.names().size() - 1).filter(last -> name.equals("last")));
  }

  /**
   * Refuses a server's schema that uses a column which the budget does not cover. The schema has no
   * say in which those are. This uses up the file's rows.
   */
  void checkUse(Fields fields) {
    for (Field field : fields.all()) {
      if (dropped.contains(field.position())) {
        throw file.notes()
            .refusal(
                field
                    + ": drop contradicts the schema; leave the argument out, or edit the schema");
      }
    }
    List<Survey> columns = surveys(Optional.empty());
    int rows = read(columns, row -> {});
    findUnclearMarks(columns, Optional.empty());
    for (Survey column : columns) {
      if (fields.uses(column.position)) {
        column.refuseUnclearMarks();
        if (!column.isMeasurement(rows)) {
          checkName(column.position);
        }
      }
    }
  }

  private List<Survey> surveys(Optional<Fields> own) {
    return IntStream.range(0, file.names().size())
        .filter(k -> !dropped.contains(k) && (own.isEmpty() || own.get().uses(k)))
        .mapToObj(Survey::new)
        .toList();
  }

  private boolean isSuspect(int position) {
    return !declared.contains(position) && file.apparentName(position).matches(INDEX_OR_KEY);
  }

  private void checkName(int position) {
    if (isSuspect(position)) {
      String name = file.names().get(position);
      throw file.notes()
          .refusal(
              "column %s: the schema uses it, but the privacy budget does not cover row numbers, which one row can all change; take it out of the schema, or say %s or %s if it holds something else"
                  .formatted(
                      name,
                      ReaderArgument.of("number", name),
                      ReaderArgument.of("category", name)));
    }
  }

  /** Refuses a split by row numbers. */
  void checkSplit(int position) {
    if (file.apparentName(position).matches(INDEX)) {
      throw file.notes()
          .refusal(
              "split-by names row numbers, by which one row could move others across the split; leave it out");
    }
  }

  /**
   * Reads all rows, and judges the cells of the columns that a schema could use.
   *
   * @param own the fields of the member's own schema; never those of a server's
   */
  void survey(Optional<Fields> own, Notes warnings) {
    List<Survey> columns = surveys(own);
    ColumnNames names = file.names();
    if (own.isEmpty()
        && file.format().header().isEmpty()
        && file.headerLine() > 0
        && IntStream.range(0, names.size()).mapToObj(names::get).anyMatch(Layout::isValue)) {
      warnings.add(
          TableNote.of(
              Harm.PRIVACY,
              "line %d is taken for the header; if it is an example, say header:false, or a server's schema could test what it holds",
              file.headerLine()));
    }
    ExportWarnings export =
        new ExportWarnings(file, columns.stream().map(column -> column.position).toList());
    int rows = read(columns, export::add);
    export.tell(warnings);
    findUnclearMarks(columns, own);
    for (Survey column : columns) {
      if (own.isPresent()) {
        column.refuseUnclearMarks();
      }
      column.warnOfMarks(mayBeNumber(column.position, own), warnings);
      column.checkCounting(rows, own.isPresent(), warnings);
    }
  }

  /** Returns the number of rows. */
  private int read(List<Survey> columns, Consumer<Row> observer) {
    int rows = 0;
    for (Row row = file.next(); row != null; row = file.next()) {
      if (row.width() == file.names().size()) {
        rows++;
        observer.accept(row);
        for (Survey column : columns) {
          column.add(row);
        }
      }
    }
    return rows;
  }

  private static boolean mayBeNumber(int position, Optional<Fields> own) {
    return own.isEmpty()
        || own.get().all().stream()
            .anyMatch(field -> field.position() == position && field.kind() == Kind.NUMBER);
  }

  /** A cell like 1,5 has only one value, but a column of them puts any 1,234 in doubt. */
  private void findUnclearMarks(List<Survey> columns, Optional<Fields> own) {
    List<Survey> numeric =
        columns.stream().filter(column -> mayBeNumber(column.position, own)).toList();
    // Between commas, a quoted 1,2 is more likely a list
    boolean elsewhere = file.separator() != ',' && numeric.stream().anyMatch(Survey::hasCommas);
    for (Survey column : numeric) {
      column.misread =
          column.unclearCommas > 0
              ? elsewhere || column.hasCommas()
              : own.isPresent() && column.hasCommas() && column.commas == column.numbers;
    }
  }

  /** What the cells of one column show. */
  private final class Survey {
    private static final int LARGEST_NUMBER = 1 << 22;

    private final int position;
    private final BitSet wholeNumbers = new BitSet();
    private boolean hasWord;
    private boolean misread;
    private double previous = Double.NaN;
    private int rises;
    private int repeats;
    private int numbers;
    private int fractions;
    private int points;
    private int commas;
    private int unclearPoints;
    private int unclearCommas;

    Survey(int position) {
      this.position = position;
    }

    void add(Row row) {
      double stored = row.stored(position);
      Readings cell = Double.isNaN(stored) ? Numbers.read(row.cell(position)) : Readings.of(stored);
      if (cell.any() >= 0 && cell.any() < LARGEST_NUMBER && cell.any() == Math.rint(cell.any())) {
        repeats += wholeNumbers.get((int) cell.any()) ? 1 : 0;
        wholeNumbers.set((int) cell.any());
      }
      rises += cell.any() > previous ? 1 : 0;
      previous = cell.any();
      hasWord |= !cell.isValid();
      numbers += cell.isValid() ? 1 : 0;
      // 1.234 may be a row's number with a mark for thousands
      double value =
          cell.isAmbiguous() && file.format().decimal() == Notation.Decimal.COMMA
              ? cell.second()
              : cell.any();
      fractions += value > Math.floor(value) ? 1 : 0;
      points += Convention.of(cell) == Convention.FIRST ? 1 : 0;
      commas += Convention.of(cell) == Convention.SECOND ? 1 : 0;
      unclearPoints += cell.isAmbiguous() && row.cell(position).contains(".") ? 1 : 0;
      unclearCommas += cell.isAmbiguous() && row.cell(position).contains(",") ? 1 : 0;
    }

    /** Row numbers also repeat where tables were joined end to end, but then mostly rise. */
    boolean isMeasurement(int rows) {
      return fractions > Math.max(1, rows / 10)
          || (file.apparentName(position).matches(INDEX_OR_SCORE)
              && 2 * repeats >= rows
              && !mostlyRises(rows));
    }

    private boolean mostlyRises(int rows) {
      return rises > 0.75 * rows;
    }

    boolean hasCommas() {
      // Of numbers with three decimals, a tenth end in a zero that is not written
      return file.format().decimal() != Notation.Decimal.COMMA
          && commas > Math.max(1, points + unclearCommas / 20);
    }

    private TableNote aboutCommas() {
      String name = file.names().get(position);
      return TableNote.ofColumn(
          Harm.PRIVACY,
          name,
          "column %s: seems to have decimal commas, and a site with a privacy budget does not detect the notation; give decimal:comma in --data, or %s if it holds something else",
          name,
          ListArgument.of("drop", name));
    }

    private Optional<TableNote> unclearMarks() {
      String name = file.names().get(position);
      if (file.format().decimal() == Notation.Decimal.COMMA
          && unclearPoints > 0
          && points > (hasWord ? 0 : Math.max(1, commas))) {
        return Optional.of(
            TableNote.ofColumn(
                Harm.PRIVACY,
                name,
                "column %s: has decimal points in spite of decimal:comma, perhaps because one of its cells is no number, so cells like 1.234 are unclear; export it as numbers, or say %s",
                name,
                ListArgument.of("drop", name)));
      }
      return misread ? Optional.of(aboutCommas()) : Optional.empty();
    }

    void refuseUnclearMarks() {
      if (unclearMarks().isPresent()) {
        throw file.notes().refusal(unclearMarks().get().text());
      }
    }

    void warnOfMarks(boolean mayBeNumber, Notes warnings) {
      boolean comma = file.format().decimal() == Notation.Decimal.COMMA;
      String name = file.names().get(position);
      if (unclearMarks().isPresent()) {
        warnings.add(
            unclearMarks()
                .get()
                .followedBy(
                    " (until then, a schema that uses it is refused, which the server sees)"));
      } else if (mayBeNumber && hasCommas()) {
        warnings.add(aboutCommas());
      } else if (comma ? unclearPoints > commas : unclearCommas > points) {
        warnings.warnOfPrivacy(
            name,
            "column %s: cells like %s are read as 1234; if the mark is a decimal one, they are misread and the privacy budget may not hold, so export all numbers with the mark that decimal: names",
            name,
            comma ? "1.234" : "1,234");
      }
    }

    void checkCounting(int rows, boolean used, Notes warnings) {
      int distinct = wholeNumbers.cardinality();
      if (used && rows >= FEWEST_ROWS && 2 * distinct > rows) {
        checkName(position);
      }
      boolean counts =
          distinct >= Math.max(FEWEST_ROWS, 0.9 * rows)
              && wholeNumbers.length() - wholeNumbers.nextSetBit(0) <= 1.1 * rows;
      // A filter leaves gaps, and joined tables start again
      counts |= distinct >= FEWEST_ROWS && fractions == 0 && mostlyRises(rows);
      boolean admitted = used || isMeasurement(rows);
      if (isSuspect(position)
          ? admitted && fractions <= rows / 10
          : counts && !declared.contains(position)) {
        String name = file.names().get(position);
        warnings.warnOfPrivacy(
            name,
            "column %s: may number the rows; if each export numbers them anew, the privacy budget does not hold for a schema that uses it, which %s rules out",
            name,
            ListArgument.of("drop", name));
      }
    }
  }
}
