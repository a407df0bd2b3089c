package dev.garrison.data.tables;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.SetMultimap;
import dev.garrison.data.items.MajorityLabels;
import dev.garrison.data.leaks.LeakReview;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.NoteGroup;
import dev.garrison.data.notes.TableNote;
import dev.garrison.experiments.Dataset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What reading a table brought to light. It no longer changes once the table is read. */
public final class TableFindings {
  /**
   * A column that seems to name persons or devices with several rows.
   *
   * @param column its name
   * @param groups the number of its different values
   */
  public record Key(String column, int groups) {
    /** Whether its name says so. By their cells alone, keys cannot be told from codes like E108. */
    public boolean isNamed() {
      return isNamedAsKey(column);
    }
  }

  /**
   * The split that the reader has chosen by itself.
   *
   * @param arguments those that give it, beside the user's
   * @param reasons a phrase for each choice
   */
  public record ChosenSplit(ImmutableMap<String, String> arguments, List<String> reasons) {}

  private ChosenSplit chosenSplit = new ChosenSplit(ImmutableMap.of(), List.of());
  private final List<TableNote> notes = new ArrayList<>();
  private final Map<String, String> leftOut = new LinkedHashMap<>();
  private final SetMultimap<String, Double> placeholders = HashMultimap.create();
  private final Set<Long> totals = new HashSet<>();
  private final Set<String> prose = new LinkedHashSet<>();
  private final LeakReview review = new LeakReview();
  private final Map<SharedChoice, Integer> margins = new EnumMap<>(SharedChoice.class);
  private final List<Key> keys = new ArrayList<>();
  private Optional<String> sourceInput = Optional.empty();
  private Optional<String> timeColumn = Optional.empty();

  TableFindings() {}

  /** Empty unless the examples are the rows of one table in memory. */
  public static Optional<TableFindings> of(Dataset examples) {
    return MajorityLabels.undo(examples) instanceof EncodedRows rows
        ? Optional.of(rows.notes().findings())
        : Optional.empty();
  }

  /**
   * Returns the reader's warnings, the most harmful first. Each has a line for its cause, and then
   * a line for each finding if there are several. One of the {@link #doubts} is included only if it
   * has such details.
   */
  public List<String> warnings() {
    return groups().stream()
        .filter(group -> group.harm() != Harm.NONE)
        .filter(group -> group.harm() != Harm.INFLATED_SCORES || group.notes().size() > 1)
        .map(group -> String.join("\n", Iterables.concat(List.of(group.text()), group.details())))
        .toList();
  }

  /** Why a model's scores on this table may be too good. */
  public List<String> doubts() {
    return groups().stream()
        .filter(group -> group.harm() == Harm.INFLATED_SCORES)
        .map(NoteGroup::text)
        .toList();
  }

  /** What each column that the reader left out by itself was taken for. */
  public Map<String, String> leftOut() {
    return ImmutableMap.copyOf(leftOut);
  }

  /** Returns the columns that look like free text, and that no argument names. */
  public List<String> prose() {
    return List.copyOf(prose);
  }

  /** Returns the choices by which f sources could have changed the other sources' examples. */
  public List<SharedChoice> choicesOpenTo(int f) {
    return margins.keySet().stream().filter(choice -> margins.get(choice) <= f).toList();
  }

  /** Records a choice that it takes at least {@code margin} sources to change. */
  void addSharedChoice(SharedChoice choice, int margin) {
    margins.merge(choice, margin, Math::min);
  }

  void addProse(String column) {
    prose.add(column);
  }

  /** What the checks for leaks have found. */
  public LeakReview review() {
    return review;
  }

  /** Whether a column of numbers with this name, like {@code store_id}, may hold categories. */
  public static boolean isNamedAsCode(String column) {
    KeyName name = KeyName.of(column);
    return name == KeyName.CATEGORY || name == KeyName.IDENTIFIER;
  }

  /** Returns whether a column's name allows for a key. */
  public static boolean isNamedAsKey(String column) {
    return KeyName.of(column) != KeyName.NONE;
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

  void setTimeColumn(String column) {
    timeColumn = Optional.of(column);
  }

  /** A key that the split ignores. */
  public Optional<Key> key() {
    return keys.stream().findFirst();
  }

  /** Returns all keys that the split ignores, the likeliest first. */
  public List<Key> keys() {
    return List.copyOf(keys);
  }

  void addKey(Key found) {
    keys.add(found);
  }

  /**
   * Returns the column of the sources, if it is an input too. The split, the checks for leaks and
   * the findings about sources ignore that input, so they are the same with and without it.
   */
  public Optional<String> sourceInput() {
    return sourceInput;
  }

  void setSourceInput(Optional<String> column) {
    sourceInput = column;
  }

  boolean isSourceInput(Field field) {
    return sourceInput.equals(Optional.of(field.name()));
  }

  void add(TableNote note) {
    notes.add(note);
  }

  void remove(TableNote note) {
    notes.remove(note);
  }

  List<NoteGroup> groups() {
    return NoteGroup.byCause(notes);
  }

  void addPlaceholder(String column, double value) {
    placeholders.put(column, value);
  }

  /** Returns the numbers, like -9999, that seem to mark a column's missing cells. */
  Set<Double> placeholders(String column) {
    return Set.copyOf(placeholders.get(column));
  }

  void addTotal(long line) {
    totals.add(line);
  }

  /** Returns whether a line holds totals that stay among the rows. */
  boolean isTotal(long line) {
    return totals.contains(line);
  }

  void leaveOut(String column, String reason) {
    leftOut.put(column, reason);
  }
}
