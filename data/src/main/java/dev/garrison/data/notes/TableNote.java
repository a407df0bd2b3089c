package dev.garrison.data.notes;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One finding about a table. Notes with the same template and the same kinds of {@link
 * ListArgument} have one cause, and are printed as one line.
 *
 * @param harm decides the order of the lines
 * @param column how the column is listed among others; empty if the note concerns the whole file
 * @param template a format string with the finding, and any remedy after the first semicolon
 * @param values the template's arguments; the user's text belongs here, never in the template
 */
public record TableNote(Harm harm, Optional<String> column, String template, List<Object> values) {
  /**
   * Formats objects such as fields at once, since a kept note must not keep their file in memory.
   */
  public TableNote {
    values =
        values.stream()
            .map(value ->
                value instanceof Number || value instanceof ListArgument ? value : value.toString())
            .toList();
  }

  /** Returns a note about a whole file. */
  public static TableNote of(Harm harm, String template, Object... values) {
    return new TableNote(harm, Optional.empty(), template, List.of(values));
  }

  /** Returns a note about one column. */
  public static TableNote ofColumn(Harm harm, String column, String template, Object... values) {
    return new TableNote(harm, Optional.of(column), template, List.of(values));
  }

  /** Returns a note that shares its cause only with notes of the same text. */
  public static TableNote ofText(Harm harm, String text) {
    return of(harm, text.replace("%", "%%"));
  }

  /** Returns this note with more text at its start. The text has no part in the cause. */
  public TableNote precededBy(String text) {
    return new TableNote(
        harm, column, "%s" + template, Lists.<Object>asList(text, values.toArray()));
  }

  /** Returns this note with more text at its end. */
  public TableNote followedBy(String text) {
    return new TableNote(harm, column, template + text.replace("%", "%%"), values);
  }

  /** Returns this note with a further remedy at its end. The template must use all its values. */
  public TableNote followedBy(ListArgument remedy) {
    return new TableNote(
        harm, column, template + "%s", Stream.concat(values.stream(), Stream.of(remedy)).toList());
  }

  /** Returns the finding with its remedy. */
  public String text() {
    return template.formatted(values.toArray());
  }

  /** Returns the start of the {@link #text}, up to the remedy. */
  String finding() {
    int end = template.indexOf("; ");
    return end < 0 ? text() : template.substring(0, end).formatted(values.toArray());
  }

  /** Returns a key that is equal for notes that can share a line. */
  public List<Object> cause() {
    return List.of(
        harm,
        template,
        values.stream()
            .map(value -> value instanceof ListArgument list ? list.key() + list.phrase() : "")
            .toList());
  }
}
