package dev.garrison.data.tables;

import com.google.common.primitives.Ints;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.Convention;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.FileColumn;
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
        throw field.refusal(
            "%s: drop contradicts the schema; leave the argument out, or edit the schema");
      }
    }
    List<Survey> columns = surveys(Optional.empty());
    file.wholeRows().forEach(row -> columns.forEach(column -> column.add(row)));
    findUnclearMarks(columns, Optional.empty());
    for (Survey column : columns) {
      if (fields.uses(column.position())) {
        column.refuseUnclearMarks();
        if (!column.isMeasurement()) {
          column.checkName();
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
        new ExportWarnings(file, columns.stream().map(Survey::position).toList());
    Consumer<Row> observer = row -> columns.forEach(column -> column.add(row));
    file.wholeRows().forEach(observer.andThen(export::add));
    export.tell(warnings);
    findUnclearMarks(columns, own);
    for (Survey column : columns) {
      if (own.isPresent()) {
        column.refuseUnclearMarks();
      }
      column.warnOfMarks(mayBeNumber(column.position(), own), warnings);
      column.checkCounting(own.isPresent(), warnings);
    }
  }

  private static boolean mayBeNumber(int position, Optional<Fields> own) {
    return own.isEmpty()
        || own.get().all().stream()
            .anyMatch(field -> field.position() == position && field.kind() == Kind.NUMBER);
  }

  /** A cell like 1,5 has only one value, but a column of them puts any 1,234 in doubt. */
  private void findUnclearMarks(List<Survey> columns, Optional<Fields> own) {
    List<Survey> numeric =
        columns.stream().filter(column -> mayBeNumber(column.position(), own)).toList();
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
  private final class Survey extends FileColumn {
    private static final int LARGEST_NUMBER = 1 << 22;

    private final BitSet wholeNumbers = new BitSet();
    private boolean hasWord;
    private boolean misread;
    private double previous = Double.NaN;
    private int rows;
    private int rises;
    private int repeats;
    private int numbers;
    private int fractions;
    private int points;
    private int commas;
    private int unclearPoints;
    private int unclearCommas;

    Survey(int position) {
      super(PrivateColumns.this.file, position);
    }

    void add(Row row) {
      rows++;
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
    boolean isMeasurement() {
      return fractions > Math.max(1, rows / 10)
          || (file.apparentName(position).matches(INDEX_OR_SCORE)
              && 2 * repeats >= rows
              && !mostlyRises());
    }

    private boolean mostlyRises() {
      return rises > 0.75 * rows;
    }

    boolean hasCommas() {
      // Of numbers with three decimals, a tenth end in a zero that is not written
      return file.format().decimal() != Notation.Decimal.COMMA
          && commas > Math.max(1, points + unclearCommas / 20);
    }

    private boolean isSuspect() {
      return !declared.contains(position) && file.apparentName(position).matches(INDEX_OR_KEY);
    }

    void checkName() {
      if (isSuspect()) {
        throw refusal(
            "%s: the schema uses it, but the privacy budget does not cover row numbers, which one row can all change; take it out of the schema, or say %s or %s if it holds something else",
            argument(Kind.NUMBER), argument(Kind.CATEGORY));
      }
    }

    private TableNote aboutCommas() {
      return privacyWarning(
          "%s: seems to have decimal commas, and a site with a privacy budget does not detect the notation; give decimal:comma in --data, or %s if it holds something else",
          argument(Kind.DROP));
    }

    private Optional<TableNote> unclearMarks() {

      if (file.format().decimal() == Notation.Decimal.COMMA
          && unclearPoints > 0
          && points > (hasWord ? 0 : Math.max(1, commas))) {
        return Optional.of(
            privacyWarning(
                "%s: has decimal points in spite of decimal:comma, perhaps because one of its cells is no number, so cells like 1.234 are unclear; export it as numbers, or say %s",
                argument(Kind.DROP)));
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

      String until = " (until then, a schema that uses it is refused, which the server sees)";
      if (unclearMarks().isPresent()) {
        warnings.add(unclearMarks().get().followedBy(until));
      } else if (mayBeNumber && hasCommas()) {
        warnings.add(aboutCommas());
      } else if (comma ? unclearPoints > commas : unclearCommas > points) {
        warnings.add(
            privacyWarning(
                "%s: cells like %s are read as 1234; if the mark is a decimal one, they are misread and the privacy budget may not hold, so export all numbers with the mark that decimal: names",
                comma ? "1.234" : "1,234"));
      }
    }

    void checkCounting(boolean used, Notes warnings) {
      int distinct = wholeNumbers.cardinality();
      if (used && rows >= FEWEST_ROWS && 2 * distinct > rows) {
        checkName();
      }
      boolean counts =
          distinct >= Math.max(FEWEST_ROWS, 0.9 * rows)
              && wholeNumbers.length() - wholeNumbers.nextSetBit(0) <= 1.1 * rows;
      // A filter leaves gaps, and joined tables start again
      counts |= distinct >= FEWEST_ROWS && fractions == 0 && mostlyRises();
      boolean admitted = used || isMeasurement();
      if (isSuspect()
          ? admitted && fractions <= rows / 10
          : counts && !declared.contains(position)) {

        warnings.add(
            privacyWarning(
                "%s: may number the rows; if each export numbers them anew, the privacy budget does not hold for a schema that uses it, which %s rules out",
                argument(Kind.DROP)));
      }
    }
  }
}
