package dev.garrison.data.notes;

import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The findings that have one cause.
 *
 * @param notes at least one, in the order in which they were found
 */
public record NoteGroup(List<TableNote> notes) {
  private static final int MAX_LISTED_COLUMNS = 10;
  private static final int MAX_DETAILS = 1000;

  /** Groups notes by their cause, with the most harmful group first. */
  public static List<NoteGroup> byCause(Collection<TableNote> notes) {
    return notes.stream()
        .collect(Collectors.groupingBy(TableNote::cause, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(NoteGroup::new)
        .sorted(Comparator.comparing(NoteGroup::harm))
        .toList();
  }

  /** Formats notes of any causes as the one line of a refusal. */
  public static String join(Collection<TableNote> notes) {
    return byCause(notes).stream().map(NoteGroup::text).collect(Collectors.joining("; also, "));
  }

  /** Returns the harm that all its notes share. */
  public Harm harm() {
    return notes.get(0).harm();
  }

  /** Returns the first finding, the names of the other columns, and one remedy for all of them. */
  public String text() {
    TableNote first = notes.get(0);
    TableNote merged =
        new TableNote(
            first.harm(),
            first.column(),
            first.template(),
            IntStream.range(0, first.values().size()).mapToObj(this::mergedValue).toList());
    String finding = merged.finding();
    return Escape.oneLine(finding + otherColumns() + merged.text().substring(finding.length()));
  }

  /** Returns each finding without its remedy, or nothing if the {@link #text} has the only one. */
  public List<String> details() {
    return notes.size() == 1
        ? List.of()
        : notes.stream().limit(MAX_DETAILS).map(note -> Escape.oneLine(note.finding())).toList();
  }

  private Object mergedValue(int index) {
    Object first = notes.get(0).values().get(index);
    if (!(first instanceof ListArgument list)) {
      return first;
    }
    List<List<String>> items =
        notes.stream().map(note -> ((ListArgument) note.values().get(index)).items()).toList();
    return list.withItems(items.stream().flatMap(List::stream).toList())
        .onlyIf(items.stream().noneMatch(List::isEmpty));
  }

  private String otherColumns() {
    List<String> others =
        notes.stream().flatMap(note -> note.column().stream()).distinct().skip(1).toList();
    if (others.isEmpty()) {
      return "";
    }
    return " (likewise %s %s)"
        .formatted(
            others.size() == 1 ? "column" : "columns",
            Phrases.firstFew(others, MAX_LISTED_COLUMNS, Escape::excerpt));
  }
}
