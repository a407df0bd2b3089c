package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.UserException;
import dev.garrison.data.leaks.Subtotals;
import dev.garrison.data.tables.inference.ColumnSurvey;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.RowCount;
import dev.garrison.data.tables.reading.TableFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Finds the totals of a table with empty cells before it is read, since the empty cells of totals
 * must not be refused, dropped or counted. {@link Cleaning} finds those of other tables.
 */
final class TotalLines {
  private static final int MAX_SHARD_CELLS = 500_000;

  private TotalLines() {}

  /**
   * Returns the lines that are proved to be totals, and tells the notes of them.
   *
   * @param opener begins a pass whose notes nobody gets
   * @param columns gives fields that serve no other pass, since they count what they read
   */
  static ImmutableSet<Long> find(
      Supplier<TableFile> opener,
      Function<TableFile, Fields> columns,
      boolean strict,
      Notes notes) {

    try {
      if (!hasEmptyCell(opener)) {
        return ImmutableSet.of();
      }
      Fields fields;
      try (TableFile file = opener.get()) {
        fields = columns.apply(file);
      }
      try (TableFile file = opener.get()) {
        return in(file, fields, Integer.MAX_VALUE, strict, notes);
      }
    } catch (UserException refusedByTheReadingToo) {
      // The reading that follows gives the refusal, with the notes that explain it
      return ImmutableSet.of();
    }
  }

  /** The same for a shard that is small enough. Its first rows decide what its columns hold. */
  static ImmutableSet<Long> inShard(TableFile file, String label, Notes notes) {
    List<Field> all =
        IntStream.range(0, file.names().size())
            .filter(k -> !file.isNested(k))
            .mapToObj(k -> ColumnSurvey.ofFirstRows(file, k))
            .sorted(Comparator.comparing(field -> field.name().equals(label)))
            .toList();
    return all.isEmpty()
        ? ImmutableSet.of()
        : in(file, new Fields(all, ImmutableList.of()), MAX_SHARD_CELLS / all.size(), true, notes);
  }

  private static ImmutableSet<Long> in(
      TableFile file, Fields fields, long maxRows, boolean strict, Notes notes) {
    // The word "Total" may stand in a column of numbers or dates, and the label may be empty
    List<double[]> values = new ArrayList<>();
    ImmutableLongArray.Builder lines = ImmutableLongArray.builder();
    file.wholeRows()
        .limit(maxRows + 1)
        .forEach(row -> {
          values.add(
              fields.all().stream()
                  .mapToDouble(
                      field -> field.kind() == Kind.TEXT ? Double.NaN : field.readOrNaN(row))
                  .toArray());
          lines.add(row.line());
          RowCount.checkRoom(values.size(), fields.all().size(), file.notes());
        });
    Rows rows = new Rows(values, lines.build(), ImmutableLongArray.of(), List.of());
    Optional<Subtotals.Found> totals =
        rows.size() == 0 || rows.size() > maxRows
            ? Optional.empty()
            : Subtotals.find(TableReview.raw(fields, rows, file.notes()), strict);
    totals.ifPresent(found -> tell(found, notes));
    return totals.stream()
        .flatMap(found -> found.rows().stream().mapToObj(rows.lines()::get))
        .collect(ImmutableSet.toImmutableSet());
  }

  /** Says that the totals are left out. */
  static void tell(Subtotals.Found totals, Notes notes) {
    notes.info(totals.text() + "; such rows are left out, and totals:keep keeps them");
  }

  private static boolean hasEmptyCell(Supplier<TableFile> opener) {
    try (TableFile file = opener.get()) {
      return file.rows().anyMatch(row -> row.filled() < row.width());
    }
  }
}
