package dev.garrison.data.notes;

import java.util.LinkedHashSet;
import java.util.List;

/**
 * An argument of the reader that takes a list, such as {@code drop:a+b}. A {@link NoteGroup} joins
 * the lists of its notes, so that one remedy covers all columns.
 *
 * @param key the argument's name
 * @param items columns or cells; none if the remedy does not apply
 * @param delimiter what stands between the items
 * @param phrase the text around the argument, with {@code %s} in its place
 */
public record ListArgument(String key, List<String> items, String delimiter, String phrase) {
  /** Returns an argument that names one column. */
  public static ListArgument of(String key, String column) {
    return new ListArgument(key, List.of(column), "+", "%s");
  }

  /** Returns the argument that makes these cells count as missing. */
  public static ListArgument missingValues(List<String> cells) {
    return new ListArgument("missing-values", cells, ",", "%s");
  }

  /** Returns this argument within a phrase, for a remedy that only some notes offer. */
  public ListArgument within(String text) {
    return new ListArgument(key, items, delimiter, text);
  }

  /** Returns a remedy that is printed only if the condition holds for all notes of its line. */
  public ListArgument onlyIf(boolean condition) {
    return condition ? this : withItems(List.of());
  }

  ListArgument withItems(List<String> others) {
    return new ListArgument(key, others, delimiter, phrase);
  }

  /** Formats the argument as it has to be typed in a shell. */
  @Override
  public String toString() {
    return items.isEmpty()
        ? ""
        : phrase.formatted(
            ReaderArgument.of(key, String.join(delimiter, new LinkedHashSet<>(items))));
  }
}
