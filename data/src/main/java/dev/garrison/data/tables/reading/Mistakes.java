package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.NoteGroup;
import dev.garrison.data.notes.TableNote;
import dev.garrison.experiments.schema.TableLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the mistakes in a file's rows, so that one refusal names all their columns. Not
 * thread-safe.
 */
public final class Mistakes {
  /** A column with more distinct bad cells does not hold markers of missing values. */
  private static final int MAX_CELLS_PER_COLUMN = 10;

  private static final int MAX_LOOKAHEAD_ROWS = 100_000;
  private static final CharMatcher UNLISTABLE = CharMatcher.anyOf(",()");
  private static final int MAX_MARKER_LENGTH = 40;

  private final TableFile file;
  private final Fields fields;
  private final Map<Field, Map<String, TableNote>> badCells = new LinkedHashMap<>();
  private final List<String> named = new ArrayList<>();

  /** The first mistake that concerns a whole row. */
  private Optional<String> ofRow = Optional.empty();

  private boolean beginsWithRow;
  private long rows;

  /** Reads a row, and reports its bad cells to {@link #addCell}. */
  public interface RowParser {
    void parse(Row row) throws Mistake;
  }

  public Mistakes(TableFile file, Fields fields) {
    this.file = file;
    this.fields = fields;
  }

  /** Returns the number of rows that cannot be read. */
  public long count() {
    return rows;
  }

  /**
   * Records a bad cell. The cells of a second header or a line of units say nothing about their
   * columns.
   */
  public void addCell(Field field, Row row, Mistake mistake) {
    if (!field.isComputed() && !file.isHeading(row)) {
      Map<String, TableNote> cells =
          badCells.computeIfAbsent(field, unused -> new LinkedHashMap<>());
      if (cells.size() <= MAX_CELLS_PER_COLUMN) {
        cells.computeIfAbsent(field.cell(row), unused -> mistake.note());
      }
    }
  }

  /** Records a row that cannot be read, with its first mistake. */
  private void addRow(Row row, Mistake mistake) {
    if (rows++ < TableLimits.NAMED_MISTAKES) {
      named.add(file.explain(row, mistake));
      if (ofRow.isEmpty()
          && (badCells.isEmpty() || mistake.note().column().isEmpty() || file.isHeading(row))) {
        ofRow = Optional.of(Iterables.getLast(named));
        beginsWithRow = rows == 1;
      }
    }
  }

  /**
   * Returns the refusal of a file that was read to its end. Its suppressed exceptions name each
   * row.
   */
  public UserException refusal() {
    long more = rows - 1;
    UserException all =
        file.notes()
            .refusal(
                causes()
                    + (more > 0
                        ? " (%d more %s a mistake; garrison data --check names them)"
                            .formatted(more, more == 1 ? "row has" : "rows have")
                        : ""));
    named.forEach(problem -> all.addSuppressed(file.notes().refusal(problem)));
    return all;
  }

  /**
   * Returns the refusal of a streamed file, after a look at the rows behind its first mistake. A
   * pipe is not read further, since that could block.
   */
  public UserException refusalFrom(Row first, Mistake mistake, RowParser parser) {
    addRow(first, mistake);
    int limit = file.notes().isAboutStoredFile() ? MAX_LOOKAHEAD_ROWS : 0;
    try {
      file.rows().limit(limit).forEach(row -> check(row, parser));
    } catch (UserException later) {
      // The earlier mistakes come first, and the next attempt reports this one.
      return file.notes().refusal(causes()).because(later);
    }
    return file.notes().refusal(causes()).because(mistake);
  }

  /** Parses a row, and records its mistake if it has one. */
  public void check(Row row, RowParser parser) {
    try {
      parser.parse(row);
    } catch (Mistake e) {
      addRow(row, e);
    }
  }

  /** Returns one line with each cause, its columns and its remedy. */
  public String causes() {
    List<TableNote> notes = new ArrayList<>();
    badCells.forEach((field, cells) -> {
      boolean markers =
          cells.size() <= MAX_CELLS_PER_COLUMN
              && cells.keySet().stream().allMatch(Mistakes::isListable);
      cells.forEach((cell, note) -> notes.add(markers ? withMarker(note, cell) : note));
    });
    ofRow.ifPresent(
        text -> notes.add(beginsWithRow ? 0 : notes.size(), TableNote.ofText(Harm.MISREAD, text)));
    return NoteGroup.join(notes);
  }

  private static boolean isListable(String cell) {
    return cell.length() <= MAX_MARKER_LENGTH && UNLISTABLE.matchesNoneOf(cell);
  }

  /**
   * Spells out the advice to list a cell. That needs the markers of the whole file, which the list
   * replaces.
   */
  private TableNote withMarker(TableNote note, String cell) {
    return note.template().endsWith(Field.LIST_AS_MISSING)
        ? note.followedBy(fields.missingValuesWith(cell).within(", with %s and missing:mean"))
        : note;
  }
}
