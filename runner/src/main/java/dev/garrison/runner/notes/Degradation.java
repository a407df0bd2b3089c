package dev.garrison.runner.notes;

import com.google.common.base.Ascii;
import dev.garrison.core.files.Json;
import dev.garrison.runner.stored.SavedRun;
import java.util.Arrays;
import java.util.Optional;

/**
 * Why a run did not do its work.
 *
 * @param kind the cause, for programs
 * @param why the cause and the remedy, in one line
 */
public record Degradation(Kind kind, String why) {
  /** Its name in {@code run.json} and in the result line. */
  public static final String KEY = "degraded";

  /** The causes. */
  @Json.Hyphenated
  public enum Kind {
    /** Most steps made no update. */
    SKIPPED,
    /** A peer made its last rounds without any neighbour. */
    ALONE,
    /** A run without a length was stopped before it made a step. */
    NEVER_STARTED,
    /** The run was stopped before its last step. */
    STOPPED,
    /** A loss or the aggregate was not finite. */
    DIVERGED,
    /** An error ended the run before its last step. */
    FAILED,
    /** More training rows went unused than the user allows. */
    UNUSED_ROWS;

    /** The name in files and output, like {@code never-started}. */
    public String label() {
      return Ascii.toLowerCase(name()).replace('_', '-');
    }
  }

  /** What a run recorded when it ended; empty if it did its work, or has not ended. */
  public static Optional<Degradation> of(SavedRun run) {
    return run.get(json ->
        Optional.ofNullable(json.get(KEY)).map(stored -> Json.parse(stored, Degradation.class)));
  }

  /**
   * The one whose {@link #line} is in a summary, if any. Only for the released {@code RunResult},
   * which has no other place for it.
   */
  public static Optional<Degradation> in(String summary) {
    return Arrays.stream(Kind.values())
        .flatMap(kind ->
            summary
                .lines()
                .filter(line -> line.startsWith(prefix(kind)))
                .map(line -> new Degradation(kind, line.substring(prefix(kind).length()))))
        .findFirst();
  }

  /** Its line in a run's summary. */
  public String line() {
    return prefix(kind) + why + "\n";
  }

  private static String prefix(Kind kind) {
    return KEY + " (" + kind.label() + "): ";
  }
}
