package dev.garrison.aggregators;

import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Collects the numbers that plugins note during one step. Thread-safe. */
public final class StepNotes implements NoteSink {
  /** Such names need no quoting in a CSV file, an option or a shell. */
  private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_./:-]{0,199}");

  private static final Comparator<Note> BY_KEY =
      Comparator.comparing(Note::name).thenComparingInt(Note::worker);

  /** One number, of a worker or of {@link NoteSink#NO_WORKER}. */
  public record Note(String name, int worker, double value) {}

  private final List<Note> notes = new ArrayList<>();

  /** Throws a UserException unless a plugin may note under this name. */
  static void checkName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new UserException(
          "note \"%s\": expected a name like trust or norm/layer-1, of up to 200 letters, digits and _ . / : -"
              .formatted(Escape.oneLine(name)));
    }
  }

  @Override
  public synchronized void add(String name, int worker, double value) {
    notes.add(new Note(name, worker, value));
  }

  /** Removes all numbers, and adds them to another sink. */
  public synchronized void moveTo(NoteSink sink) {
    notes.forEach(note -> sink.add(note.name(), note.worker(), note.value()));
    notes.clear();
  }

  /**
   * Removes all numbers, and returns their mean for each name and worker, in that order. A value
   * that is not finite counts only if there is no finite one.
   */
  public synchronized List<Note> takeMeans() {
    // Sort by value, so that the sums do not depend on the order in which threads added them.
    notes.sort(Comparator.comparingDouble(Note::value));
    Map<Note, DoubleSummaryStatistics> byKey = new TreeMap<>(BY_KEY);
    for (Note note : notes) {
      DoubleSummaryStatistics values =
          byKey.computeIfAbsent(note, key -> new DoubleSummaryStatistics());
      if (Double.isFinite(note.value())) {
        values.accept(note.value());
      }
    }
    notes.clear();
    List<Note> means = new ArrayList<>();
    byKey.forEach((key, values) ->
        means.add(
            values.getCount() == 0
                ? key
                : new Note(key.name(), key.worker(), values.getAverage())));
    return means;
  }
}
