package dev.garrison.data.tables.reading;

import com.google.common.collect.Lists;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the header among a file's first rows, below whatever titles there are. */
public final class Layout {
  private static final int MOST_TITLES = 100;

  /** Rows that it takes to see that the first is unlike the others. */
  private static final int ENOUGH = 20;

  private final List<Row> rows;
  private final Notes notes;
  private final int width;

  /** Columns that the lower half of the rows fill. */
  private final List<Integer> used;

  /**
   * Where the table begins.
   *
   * @param titles rows above it
   * @param header whether its first row holds names
   */
  record Start(int titles, boolean header) {}

  /** Takes the first rows that are not empty, at least one. */
  Layout(List<Row> rows, Notes notes) {
    this.rows = rows;
    this.notes = notes;
    List<Row> lower = rows.subList(rows.size() / 2, rows.size());
    width = Separators.commonest(lower.stream().map(Row::width).toList());
    used =
        IntStream.range(0, width)
            .filter(k -> lower.stream().anyMatch(row -> !row.cell(k).isEmpty()))
            .boxed()
            .toList();
  }

  /**
   * @param header what the user or the schema says
   * @param names that a header is expected to hold
   * @param numericNames whether a row with numbers may be taken for names
   */
  Start find(Optional<Boolean> header, List<String> names, boolean numericNames) {
    int comments =
        (int) top().takeWhile(k -> k < rows.size() - 1 && isComment(rows.get(k))).count();
    if (header.equals(Optional.of(false))) {
      return new Start(comments, false);
    }
    Optional<Integer> named = named(names, header.isPresent());
    if (named.isPresent()) {
      return new Start(
          PositionalNames.matches(names) ? positionalHeader(named.get(), names) : named.get(),
          true);
    }
    OptionalInt wide = top().filter(k -> isWide(rows.get(k))).findFirst();
    OptionalInt full = top().filter(k -> isFull(rows.get(k))).findFirst();
    for (OptionalInt candidate : List.of(full, wide, OptionalInt.of(comments))) {
      if (candidate.isPresent()
          && !hasDataAbove(candidate.getAsInt())
          && namesValues(candidate.getAsInt())) {
        return new Start(candidate.getAsInt(), true);
      }
    }
    int first = wide.orElse(comments);
    if (header.isPresent()) {
      return new Start(first, true);
    }
    return standsOut(first, numericNames) ? new Start(first, true) : new Start(comments, false);
  }

  /** In the literal reading, names are words above a number, or one of them is expected. */
  Start literal(Optional<Boolean> header, List<String> names, char separator) {
    Predicate<String> number = cell -> !Double.isNaN(Numbers.literal(cell, separator));
    List<String> first = rows.get(0).cells();
    boolean aboveNumber = rows.size() > 1 && rows.get(1).cells().stream().anyMatch(number);
    return new Start(
        0,
        header.orElseGet(() ->
            first.stream().noneMatch(number)
                && (aboveNumber || !Collections.disjoint(first, names))));
  }

  /** The first row with the most of the expected names. */
  private Optional<Integer> named(List<String> names, boolean certain) {
    // A lone number is a label's position
    Set<String> wanted =
        names.stream()
            .filter(name -> names.size() > 1 || !isValue(name))
            .map(ColumnNames::key)
            .collect(Collectors.toSet());
    long[] found =
        top()
            .takeWhile(k -> !wanted.isEmpty() && !hasDataAbove(k))
            .mapToLong(k -> ColumnNames.count(rows.get(k), wanted))
            .toArray();
    return IntStream.range(0, found.length)
        .filter(k -> found[k] > 1 || (found[k] == 1 && isWide(rows.get(k))))
        .filter(k -> certain || !hasValues(rows.get(k)) || !recurs(k, wanted))
        .boxed()
        .max(Comparator.comparingLong(k -> found[k]));
  }

  /** Returns the header's index, given a row that may hold positional names only by chance. */
  private int positionalHeader(int index, List<String> names) {
    Row row = rows.get(index);
    boolean ascending = PositionalNames.ascendIn(row, names);
    OptionalInt words =
        IntStream.range(0, index).filter(k -> isFull(rows.get(k)) && namesValues(k)).max();
    if (words.isPresent() && !ascending) {
      return words.getAsInt();
    }
    if (words.isPresent() || !ascending) {
      notes.warn(
          "line %d is taken for the columns' names; if it is an example, say header:false%s",
          row.line(), words.isPresent() ? ",skip-lines:" + rows.get(words.getAsInt()).line() : "");
    }
    return index;
  }

  private boolean recurs(int index, Set<String> wanted) {
    Row row = rows.get(index);
    return used.stream()
        .anyMatch(k ->
            wanted.contains(ColumnNames.key(row.cell(k))) && below(index, k).contains(row.cell(k)));
  }

  /** Whether a row has only words, one of them above a column of numbers or dates. */
  private boolean namesValues(int index) {
    Row row = rows.get(index);
    return !hasValues(row)
        && used.stream().anyMatch(k -> isName(row.cell(k), k) && holdsValues(below(index, k)));
  }

  /** An index column has no name. */
  private boolean isName(String cell, int position) {
    return !MissingValues.amongNumbers(cell)
        || (position == 0
            && cell.isEmpty()
            && rows.size() > 2
            && rows.get(1).cell(0).equals("0")
            && rows.get(2).cell(0).equals("1"));
  }

  /**
   * Whether a row of words, of years and their like, or of pandas' default names 0, 1, 2, is unlike
   * the rows below.
   */
  private boolean standsOut(int index, boolean numericNames) {
    Row row = rows.get(index);
    int shift = row.cell(0).isEmpty() ? 1 : 0;
    boolean counts =
        row.width() > 1 + shift
            && IntStream.range(shift, row.width())
                .allMatch(k -> row.cell(k).equals(Integer.toString(k - shift)));
    NumericHeader.Verdict numeric =
        hasValues(row)
            ? NumericHeader.judge(row, rows.subList(index + 1, rows.size()), used)
            : NumericHeader.Verdict.EXAMPLE;
    boolean usual =
        counts
            || (!hasValues(row)
                && used.stream().noneMatch(k -> below(index, k).contains(row.cell(k))));
    if (!usual && numeric == NumericHeader.Verdict.EXAMPLE) {
      notes.info(
          "no header was found, so columns go by their positions; if line %d holds their names, say header:true",
          row.line());
      return false;
    }
    boolean names =
        (numericNames && numeric == NumericHeader.Verdict.NAMES)
            || (usual
                && rows.size() - index > ENOUGH
                && used.stream().anyMatch(k -> isForeign(row.cell(k), below(index, k))));
    notes.warn(
        (names
                ? "line %d is taken for the columns' names; if it is an example, say header:false"
                : "line %d is taken for an example; if it holds the columns' names, say header:true")
            .formatted(row.line()));
    return names;
  }

  /** Whether a cell is none of a few recurring values, or the only one without a fraction. */
  private static boolean isForeign(String cell, List<String> column) {
    Set<String> distinct = new HashSet<>(column);
    return !distinct.contains(cell)
        && (4 * distinct.size() <= column.size()
            || column.stream().allMatch(other -> other.contains(".")));
  }

  private boolean hasDataAbove(int index) {
    return rows.subList(0, index).stream()
            .filter(row -> isFull(row) && hasValues(row))
            .limit(ENOUGH)
            .count()
        > (width > 2 ? 0 : 2);
  }

  private IntStream top() {
    return IntStream.range(0, Math.min(rows.size(), MOST_TITLES));
  }

  private List<String> below(int index, int position) {
    return Lists.transform(rows.subList(index + 1, rows.size()), row -> row.cell(position));
  }

  private boolean isComment(Row row) {
    return row.width() < width
        && (row.cell(0).startsWith("#") || (row.width() == 1 && !hasValues(row)));
  }

  private boolean isWide(Row row) {
    return 2 * row.filled() > used.size();
  }

  /** The first column may be a nameless index. */
  private boolean isFull(Row row) {
    return used.stream().allMatch(k -> k == 0 || !row.cell(k).isEmpty());
  }

  private static boolean holdsValues(List<String> column) {
    return column.stream()
        .filter(cell -> !MissingValues.amongNumbers(cell))
        .limit(1)
        .anyMatch(Layout::isValue);
  }

  static boolean hasValues(Row row) {
    return row.cells().stream().anyMatch(Layout::isValue);
  }

  public static boolean isValue(String cell) {
    return Numbers.read(cell).isValid() || Dates.read(cell).isValid();
  }
}
