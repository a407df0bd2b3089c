package dev.garrison.data.tables;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.garrison.data.items.MajorityLabels;
import dev.garrison.data.leaks.LeakReview;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.NoteGroup;
import dev.garrison.data.tables.inference.KeyColumn;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.SharedChoice;
import dev.garrison.experiments.Dataset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What reading a table brought to light. It no longer changes once the table is read. */
public final class TableFindings {

  /**
   * The split that the reader has chosen by itself.
   *
   * @param arguments those that give it, beside the user's
   * @param reasons a phrase for each choice
   */
  public record ChosenSplit(ImmutableMap<String, String> arguments, List<String> reasons) {}

  private ChosenSplit chosenSplit = new ChosenSplit(ImmutableMap.of(), List.of());
  private final Notes notes;
  private final LeakReview review;
  private final List<KeyColumn> keys;
  private final Optional<String> timeColumn;

  TableFindings(Notes notes, LeakReview review, List<KeyColumn> keys, Optional<String> timeColumn) {
    this.notes = notes;
    this.review = review;
    this.keys = keys;
    this.timeColumn = timeColumn;
  }

  /** For rows that have had no checks for leaks. */
  TableFindings(Notes notes) {
    this(
        notes,
        new LeakReview(notes, Optional.empty(), Optional.empty()),
        List.of(),
        Optional.empty());
  }

  Notes notes() {
    return notes;
  }

  /** Empty unless the examples are the rows of one table in memory. */
  public static Optional<TableFindings> of(Dataset examples) {
    return MajorityLabels.undo(examples) instanceof EncodedRows rows
        ? Optional.of(rows.findings())
        : Optional.empty();
  }

  /**
   * Returns the reader's warnings, the most harmful first. Each has a line for its cause, and then
   * a line for each finding if there are several. One of the {@link #doubts} is included only if it
   * has such details.
   */
  public List<String> warnings() {
    return notes.groups().stream()
        .filter(group -> group.harm() != Harm.NONE)
        .filter(group -> group.harm() != Harm.INFLATED_SCORES || group.notes().size() > 1)
        .map(group -> String.join("\n", Iterables.concat(List.of(group.text()), group.details())))
        .toList();
  }

  /** Why a model's scores on this table may be too good. */
  public List<String> doubts() {
    return notes.groups().stream()
        .filter(group -> group.harm() == Harm.INFLATED_SCORES)
        .map(NoteGroup::text)
        .toList();
  }

  /** What each column that the reader left out by itself was taken for. */
  public Map<String, String> leftOut() {
    return ImmutableMap.copyOf(notes.leftOut());
  }

  /** Returns the columns that look like free text, and that no argument names. */
  public List<String> prose() {
    return List.copyOf(notes.prose());
  }

  /** Returns the choices by which f sources could have changed the other sources' examples. */
  public List<SharedChoice> choicesOpenTo(int f) {
    return List.copyOf(Maps.filterValues(notes.margins(), margin -> margin <= f).keySet());
  }

  /** What the checks for leaks have found. */
  public LeakReview review() {
    return review;
  }

  /** Has no arguments if the split is the default one or the user's. */
  public ChosenSplit chosenSplit() {
    return chosenSplit;
  }

  void setChosenSplit(ChosenSplit split) {
    chosenSplit = split;
  }

  /** Returns the column by which the latest rows are held out, if they are. */
  public Optional<String> timeColumn() {
    return timeColumn;
  }

  /** Returns all keys that the split ignores, the likeliest first. */
  public List<KeyColumn> keys() {
    return List.copyOf(keys);
  }

  /**
   * Returns the column of the sources, if it is an input too. The split, the checks for leaks and
   * the findings about sources ignore that input, so they are the same with and without it.
   */
  public Optional<String> sourceInput() {
    return notes.sourceInput();
  }
}
