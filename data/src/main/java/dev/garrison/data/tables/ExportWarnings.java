package dev.garrison.data.tables;

import com.google.common.collect.ImmutableSet;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.tables.reading.Dates;
import dev.garrison.data.tables.reading.FileColumn;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.TableFile;
import java.math.BigDecimal;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Looks for signs that one row has changed what an exporting program wrote for the others. It only
 * warns the member, and has no effect on what a site reads or sends. One thread.
 */
final class ExportWarnings {
  private static final int FEWEST_CELLS = 5;
  private static final Pattern INTERVAL = Pattern.compile("[(\\[]-?\\d+\\.\\d+, ?-?[\\d.]+[)\\]]");

  /** The markers that leave a column's type alone in pandas, unlike ? or a dash. */
  private static final ImmutableSet<String> NULLS =
      ImmutableSet.of(
          "", "NA", "N/A", "n/a", "#N/A", "<NA>", "nan", "NaN", "NaT", "NULL", "null", "None",
          "inf", "-inf");

  private final TableFile file;
  private final List<Cells> columns;
  private int rows;

  ExportWarnings(TableFile file, List<Integer> positions) {
    this.file = file;
    columns = positions.stream().map(Cells::new).toList();
  }

  void add(Row row) {
    columns.forEach(column -> column.add(row));
    rows++;
  }

  void tell(Notes warnings) {
    warn(
        warnings,
        column -> column.hasWord && column.formatted >= FEWEST_CELLS,
        "words stand among numbers or dates, and one word can make a program round or format all the other cells differently",
        "empty those cells and set the type before you export");
    warn(
        warnings,
        column ->
            column.trues > 0
                && column.falses > 0
                && column.hasOtherWord
                && column.trues + column.falses > rows / 2,
        "other words stand among T and F, which R writes as TRUE and FALSE if there is none",
        "empty those cells and set the type before you export");
    warn(
        warnings,
        column -> column.widened >= FEWEST_CELLS && column.widened > column.wide,
        "the numbers seem widened from a shorter type of float, and one row can thus change the last digits of all",
        "set the type before you export");
    warn(
        warnings,
        column -> file.isDuration(column.position()),
        "durations are stored in a unit that one row can change for all",
        "export them as numbers, such as seconds");
    warn(
        warnings,
        column -> column.intervals >= FEWEST_CELLS,
        "these look like the bins of cut or qcut, whose edges one row can move for all",
        "export the numbers, unless you fixed the edges in advance");
    warn(
        warnings,
        column -> column.filled == 1 && rows > FEWEST_CELLS,
        "only one row has a value, and may be the reason that the column exists",
        "leave it out of the file, unless every export has it");
    Set<Cells> indicators = new LinkedHashSet<>();
    for (int k = 1; k < columns.size(); k++) {
      if (columns.get(k).excludes(columns.get(k - 1))) {
        indicators.addAll(columns.subList(k - 1, k + 1));
      }
    }
    warn(
        warnings,
        indicators::contains,
        "these look like the result of get_dummies, where one row can decide which columns exist",
        "export the category as one column, unless its values come from a public list");
  }

  private void warn(Notes warnings, Predicate<Cells> affected, String cause, String remedy) {
    List<String> names = columns.stream().filter(affected).map(Cells::name).toList();
    if (!names.isEmpty()) {
      warnings.add(
          TableNote.ofText(
              Harm.PRIVACY,
              "%s %s: %s, which the privacy budget does not cover; %s"
                  .formatted(
                      names.size() == 1 ? "column" : "columns", Notes.some(names), cause, remedy)));
    }
  }

  /** Whether a float has digits that its own type would not print, and that reading keeps. */
  private static boolean isWidened(float value) {
    // A float16 has 13 bits fewer, and prints at most five digits
    boolean half =
        Integer.numberOfTrailingZeros(Float.floatToIntBits(value)) >= 13
            && value != Math.rint(value);
    return (half || Math.abs(value) > 0x1p24)
        && Float.isFinite(value)
        && new BigDecimal(value).stripTrailingZeros().precision() > (half ? 6 : 8);
  }

  /** What one column's cells show. */
  private final class Cells extends FileColumn {

    private final BitSet ones = new BitSet();
    private boolean binary = true;
    private boolean hasWord;
    private boolean hasOtherWord;
    private int trues;
    private int falses;
    private int formatted;
    private int widened;
    private int wide;
    private int filled;
    private int intervals;

    Cells(int position) {
      super(ExportWarnings.this.file, position);
    }

    void add(Row row) {
      String cell = row.written().get(position);
      double value = Numbers.read(cell).any();
      boolean one = value == 1 || cell.equalsIgnoreCase("true");
      binary &= one || value == 0 || cell.equalsIgnoreCase("false");
      ones.set(rows, binary && one);
      filled += cell.isEmpty() ? 0 : 1;
      switch (cell) {
        case "T" -> trues++;
        case "F" -> falses++;
        default -> hasOtherWord |= !NULLS.contains(cell);
      }
      if (!Double.isNaN(value)) {
        boolean fraction = value != Math.rint(value);
        // A workbook keeps 15 digits of a number, and all of a text
        formatted += fraction || Math.abs(value) >= 1e15 ? 1 : 0;
        float single = (float) value;
        if ((fraction || Math.abs(single - value) <= 1e-15 * Math.abs(value))
            && isWidened(single)) {
          widened++;
        } else if ((double) single != value) {
          wide++;
        }
      } else if (Dates.read(cell).isValid()) {
        formatted++;
      } else {
        intervals += INTERVAL.matcher(cell).matches() ? 1 : 0;
        hasWord |= !NULLS.contains(cell);
      }
    }

    /** Whether both are named like ward_a and ward_b, hold 0 or 1, and are never 1 together. */
    boolean excludes(Cells other) {
      String prefix = name().substring(0, name().indexOf('_') + 1);
      return binary
          && other.binary
          && !prefix.isEmpty()
          && other.name().startsWith(prefix)
          && !ones.isEmpty()
          && !other.ones.isEmpty()
          && !ones.intersects(other.ones);
    }
  }
}
