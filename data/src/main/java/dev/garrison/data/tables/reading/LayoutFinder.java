package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import dev.garrison.core.UserException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds where a private table begins, and what separates its cells. Every well-formed row fits the
 * true header, so such rows cannot move it. Where rows are counted, a close vote is refused; one
 * row thus cannot turn one layout into another. No name in a schema has a say.
 */
final class LayoutFinder {
  private static final int ROWS = 200;

  private static final int FEWEST_VOTES = 3;
  private static final String LINE_BREAK = "\r\n|[\r\n]";
  private static final CharMatcher SIGNS = CharMatcher.anyOf("\t;,|");
  private static final Pattern QUOTED =
      Pattern.compile("(?<![^\\s;,|])\"(?:[^\"]++|\"\")*+\"(?![^\\s;,|])");

  /** The first rows, as each possible separator splits them. */
  private final Map<Character, List<Row>> readings = new LinkedHashMap<>();

  private final Notes notes;

  LayoutFinder(RowSource source, Notes notes) {
    this.notes = notes;
    if (source instanceof Records text) {
      for (char sign : text.possibleSeparators()) {
        readings.put(sign, split(text.beginning(), sign));
      }
    } else {
      readings.put(
          PrivateLayout.SHEET,
          Stream.generate(source::next).takeWhile(Objects::nonNull).limit(ROWS).toList());
    }
    if (readings.values().stream().allMatch(List::isEmpty)) {
      throw notes.refusal("is empty; it needs a row per example");
    }
  }

  /** Masks what quotes protect, so that the rows are the same under every separator. */
  private static List<Row> split(String head, char sign) {
    String masked =
        QUOTED
            .matcher(head)
            .replaceAll(cell ->
                Matcher.quoteReplacement(
                    cell.group()
                        .replace("\"", "")
                        .replaceAll(LINE_BREAK, "\1")
                        .replaceAll("[\\s;,|]", "_")));
    Splitter cells = sign == ' ' ? Splitter.on(sign).omitEmptyStrings() : Splitter.on(sign);
    List<Row> rows = new ArrayList<>();
    long number = 1;
    for (String line : Splitter.onPattern(LINE_BREAK).split(masked)) {
      if (rows.size() < ROWS && !SIGNS.removeFrom(line).isBlank()) {
        rows.add(new Row(number, cells.splitToStream(line).map(Words::tidy).toList()));
      }
      number += 1 + CharMatcher.is('\1').countIn(line);
    }
    return rows;
  }

  /**
   * The first line of several cells that the rows below it fit.
   *
   * @param unit a name in the header, which settles the separator before one person's rows can
   */
  PrivateLayout withHeader(Optional<String> unit) {
    boolean belowTitle = false;
    for (int k = 0; k < readings.values().iterator().next().size(); k++) {
      boolean wide = false;
      for (char sign : separators(k, unit)) {
        List<Row> rows = readings.get(sign);
        Row top = rows.get(k);
        if (top.filled() < 2 || hasOtherSeparator(top, sign)) {
          continue;
        }
        wide |= sign != ' ';
        List<Row> below = rows.subList(k + 1, rows.size());
        boolean numbered =
            Character.isWhitespace(sign)
                && most(
                    below,
                    row ->
                        PrivateLayout.extent(row) == top.width() + 1
                            && row.cell(0).matches("[1-9]\\d*")
                            && !hasOtherSeparator(row, sign));
        if (numbered || !most(below, row -> misfits(row, top, sign))) {
          // The title may have been a header with too few names
          if (belowTitle && Layout.hasValues(top)) {
            throw unclear();
          }
          return new PrivateLayout(sign, top, numbered);
        }
      }
      belowTitle |= wide;
    }
    throw unclear();
  }

  /** Those that make a name one of a line's cells, or else all. */
  private Iterable<Character> separators(int line, Optional<String> name) {
    List<Character> naming =
        readings.keySet().stream()
            .filter(sign -> sign != ' ')
            .filter(sign ->
                readings.get(sign).get(line).cells().stream()
                    .anyMatch(cell -> name.filter(cell::equalsIgnoreCase).isPresent()))
            .toList();
    return naming.isEmpty() ? readings.keySet() : naming;
  }

  private boolean hasOtherSeparator(Row row, char sign) {
    return sign == ' ' && readings.size() > 1 && row.cells().stream().anyMatch(SIGNS::matchesAnyOf);
  }

  private boolean misfits(Row row, Row top, char sign) {
    long names = top.filled() + top.cells().stream().takeWhile(String::isEmpty).count();
    return row.filled() >= (names == 2 ? 3 : 2 * names)
        || (sign != PrivateLayout.SHEET
            && (!PrivateLayout.fits(row, top.width(), PrivateLayout.extent(top))
                || hasOtherSeparator(row, sign)));
  }

  /** The first separator that splits most rows, with the first row that is too full for a title. */
  Optional<PrivateLayout> usual() {
    for (char sign : readings.keySet()) {
      List<Row> rows = readings.get(sign);
      int width = Separators.commonest(rows.stream().map(Row::width).toList());
      if (width > 1) {
        return rows.stream()
            .filter(row -> 2 * row.filled() > width)
            .findFirst()
            .map(top -> new PrivateLayout(sign, top, false));
      }
    }
    return Optional.empty();
  }

  /** Skips no line, since the order of the rows would decide which. */
  PrivateLayout withoutHeader() {
    for (char sign : readings.keySet()) {
      List<Row> rows = readings.get(sign);
      boolean sheet = sign == PrivateLayout.SHEET;
      int width =
          sheet
              ? sheetWidth()
              : Separators.commonest(
                  rows.stream().map(Row::width).filter(cells -> cells > 1).toList());
      if (width > 1 && (sheet || !most(rows, row -> row.width() != width))) {
        return new PrivateLayout(sign, Iterables.find(rows, row -> row.width() == width), false);
      }
    }
    throw unclear();
  }

  /** The width that two rows reach. It moves no cell, since a sheet's cells have fixed places. */
  private int sheetWidth() {
    int[] widths =
        readings.get(PrivateLayout.SHEET).stream().mapToInt(Row::width).sorted().toArray();
    return widths[Math.max(0, widths.length - 2)];
  }

  /**
   * Whether a first row has numbers or dates and no name, and either has a cell that recurs below
   * or is unlike a sheet's header.
   */
  boolean beginsWithExample(PrivateLayout layout) {
    if (layout.looksLikeNames()) {
      return false;
    }
    Row top = layout.top();
    List<Row> others =
        readings.get(layout.separator()).stream()
            .filter(row -> !row.cells().equals(top.cells()))
            .toList();
    boolean recurs = false;
    for (int k = 0; k < top.width(); k++) {
      Multiset<String> column = HashMultiset.create();
      for (Row row : others) {
        column.add(row.cell(k));
      }
      String cell = top.cell(k);
      if (MissingValues.amongNumbers(cell)) {
        continue;
      } else if (!column.contains(cell)
          && !Layout.isValue(cell)
          && (4 * column.elementSet().size() <= others.size()
              || column.elementSet().stream().anyMatch(Layout::isValue))) {
        return false;
      }
      recurs |= column.count(cell) >= FEWEST_VOTES;
    }
    return recurs || (layout.separator() == PrivateLayout.SHEET && isUnlikeSheetHeader(top));
  }

  private boolean isUnlikeSheetHeader(Row top) {
    return readings.get(PrivateLayout.SHEET).get(0).width() < sheetWidth()
        || top.cells().stream()
            .mapToDouble(Numbers::plain)
            .anyMatch(value -> value > Math.floor(value));
  }

  /** True from two thirds of the rows on, and false up to one third. */
  private boolean most(List<Row> rows, Predicate<Row> test) {
    long votes = rows.stream().filter(test).count();
    if (votes <= 1 || 3 * votes <= rows.size()) {
      return false;
    } else if (votes >= FEWEST_VOTES && 3 * votes >= 2L * rows.size()) {
      return true;
    }
    throw unclear();
  }

  private UserException unclear() {
    return notes.refusal(
        "its first rows do not show one table of equally long rows, and a site with a privacy budget does not guess; give each row and the header all their cells, and say %sskip-lines:N if there are titles",
        readings.size() > 1 ? "separator:NAME, and " : "");
  }
}
