package dev.garrison.runner.notes;

import com.google.common.base.Ascii;
import dev.garrison.core.files.Json;
import dev.garrison.runner.stored.SavedRun;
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
    /** A member missed most steps, or more training rows went unused than the user allows. */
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

  /** Its line in a run's summary. */
  public String line() {
    return KEY + " (" + kind.label() + "): " + why + "\n";
  }
}
