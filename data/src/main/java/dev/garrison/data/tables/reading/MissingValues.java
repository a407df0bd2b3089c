package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says which cells stand for a missing value. An empty one always does.
 *
 * @param given the user's spellings, in place of the usual ones
 * @param placeholderDates whether the usual ones include the {@linkplain #isPlaceholderDate ends of
 *     the calendar}
 */
public record MissingValues(Optional<Vocabulary> given, boolean literal, boolean placeholderDates) {
  private static final ImmutableSet<String> LITERAL = ImmutableSet.of("", "?", "NA", "NaN", "nan");

  /** None, - and unknown are not here, since they are often real categories. */
  private static final ImmutableSet<String> AMONG_WORDS =
      ImmutableSet.of(
          "", "?", "NA", "N/A", "n/a", "#N/A", "<NA>", "NaN", "nan", "NULL", "null", "(null)",
          "\\N");

  private static final ImmutableSet<String> AMONG_NUMBERS =
      ImmutableSet.of(
          "",
          "?",
          "na",
          "n/a",
          "n.a.",
          "n.a",
          "n/d",
          "n.d.",
          "k.a.",
          "#n/a",
          "#na",
          "#nv",
          "#n/d",
          "<na>",
          "nan",
          "-nan",
          "nat",
          "null",
          "(null)",
          "<null>",
          "[null]",
          "\\n",
          "none",
          "nil",
          "missing",
          "unknown",
          "undefined",
          "(blank)",
          "not available",
          "-",
          "--",
          "---",
          "–",
          "—",
          ".",
          "..",
          "...",
          "#div/0!",
          "#value!",
          "#ref!",
          "#name?",
          "#num!",
          "#null!");

  /** The usual test among numbers, which no number passes. */
  static final Predicate<String> NO_NUMBER = MissingValues::amongNumbers;

  public static boolean amongNumbers(String cell) {
    return cell.isEmpty()
        || (!Character.isDigit(cell.charAt(cell.length() - 1))
            && AMONG_NUMBERS.contains(cell.toLowerCase(Locale.ROOT)));
  }

  /** Whether a cell is a date in the year 1 or 9999, which databases write for "none". */
  public static boolean isPlaceholderDate(String cell) {
    if (!(cell.contains("9999") || cell.contains("0001")) || Numbers.read(cell).isValid()) {
      return false;
    }
    double days = Dates.read(cell).any();
    return days >= LocalDate.of(9999, 1, 1).toEpochDay()
        || days < LocalDate.of(2, 1, 1).toEpochDay();
  }

  /** The list for a schema, if a placeholder date is among the cells that counted as missing. */
  public static Optional<ImmutableList<String>> withPlaceholderDates(List<String> seen) {
    return seen.stream().anyMatch(MissingValues::isPlaceholderDate)
        ? Optional.of(
            Stream.of(seen, AMONG_WORDS, AMONG_NUMBERS)
                .flatMap(Collection::stream)
                .filter(cell -> !cell.isEmpty())
                .distinct()
                .collect(ImmutableList.toImmutableList()))
        : Optional.empty();
  }

  /** For a column of dates. */
  public Predicate<String> inDates() {
    return placeholderDates && given.isEmpty() && !literal
        ? NO_NUMBER.or(MissingValues::isPlaceholderDate)
        : inNumbers();
  }

  public static boolean isLiteral(String cell) {
    return LITERAL.contains(cell);
  }

  public static boolean amongWords(String cell) {
    return AMONG_WORDS.contains(cell);
  }

  /** For a column of numbers or dates. */
  public Predicate<String> inNumbers() {
    return unlessGiven(literal ? LITERAL::contains : NO_NUMBER);
  }

  /**
   * For a column of categories or classes.
   *
   * @param usual the spellings that count unless the user gave others
   */
  public Predicate<String> inWords(Predicate<String> usual) {
    return unlessGiven(literal ? String::isEmpty : usual);
  }

  private Predicate<String> unlessGiven(Predicate<String> usual) {
    return given.isEmpty()
        ? usual
        : cell -> cell.isEmpty() || given.get().find(cell) != Vocabulary.UNKNOWN;
  }
}
