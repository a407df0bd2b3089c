package dev.garrison.runner.notes;

import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.garrison.aggregators.StepNotes;
import dev.garrison.core.text.Escape;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.LogManager;

/** Collects what the parts of a run add to its outcome. Any thread. */
public final class RunNotes {
  /** Remote workers can cause warnings, so their number is bounded. */
  private static final int MOST_WARNINGS = 100;

  private static final String PACE = "pace";

  @GuardedBy("this")
  private final Set<String> warnings = new LinkedHashSet<>();

  @GuardedBy("this")
  private final Map<String, String> notes = new LinkedHashMap<>();

  @GuardedBy("this")
  private final Set<String> temporary = new LinkedHashSet<>();

  private final StepNotes ofPlugins = new StepNotes();

  /** Returns the numbers that rules and attacks have noted during the current step. */
  public StepNotes ofPlugins() {
    return ofPlugins;
  }

  /** Adds a warning once, and for all later resumes. The caller logs it. */
  public synchronized void warn(String text) {
    String line = Escape.oneLine(text);
    warnings.add(
        warnings.size() < MOST_WARNINGS || warnings.contains(line)
            ? line
            : "further warnings are only in the log");
  }

  /** Adds a warning that a resume drops, since it may no longer hold then. */
  public synchronized void warnUntilResume(String text) {
    warn(text);
    temporary.add(Escape.oneLine(text));
    temporary.retainAll(warnings);
  }

  /** Logs a warning, and adds it as {@link #warn} does. */
  public void report(String text) {
    LogManager.getLogger().warn(text);
    warn(text);
  }

  /** Logs a warning, and adds it as {@link #warnUntilResume} does. */
  public void reportUntilResume(String text) {
    LogManager.getLogger().warn(text);
    warnUntilResume(text);
  }

  /** Whether a resume keeps one of the warnings. */
  public synchronized boolean isLasting(String warning) {
    return !temporary.contains(warning);
  }

  /** Sets the line of a topic, for the closing summary and the report. */
  public synchronized void put(String topic, String text) {
    notes.put(topic, Escape.oneLine(text));
  }

  /** Sets or removes the line on the members that set the pace. */
  public synchronized void pace(Optional<String> text) {
    text.ifPresentOrElse(line -> put(PACE, line), () -> notes.remove(PACE));
  }

  /** The warnings so far, in order. */
  public synchronized List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** The lines so far, by topic. */
  public synchronized Map<String, String> lines() {
    return ImmutableMap.copyOf(notes);
  }
}
