package dev.garrison.runner.notes;

import dev.garrison.core.state.State;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The warning that workers went on from an outdated state.
 *
 * @param step the first that used a proposal of theirs again; it counts from 1
 */
public record ResetWarning(long step, String text) {
  /** The part of a checkpoint that records resets. */
  public static final String PART = "resets";

  /** The name of the warnings in that part. */
  public static final String NAME = "list";

  private static final Pattern EARLIER_LINE = Pattern.compile("reset at step (\\d{1,18}): .*");

  /** Returns the warning for some workers. */
  public static ResetWarning of(long step, String workers) {
    return new ResetWarning(
        step,
        "reset at step "
            + step
            + ": the server could not restore the latest momentum or other state of "
            + workers
            + ", so from this step on the run may differ from an uninterrupted one");
  }

  /** Returns the warnings in that part of a checkpoint. */
  public static List<ResetWarning> in(State part) {
    // Releases up to 0.9.0 stored only the texts
    String earlier = part.find("warnings", String.class).orElse("");
    return part.find(NAME, ResetWarning[].class)
        .map(List::of)
        .orElseGet(() ->
            EARLIER_LINE
                .matcher(earlier)
                .results()
                .map(line -> new ResetWarning(Long.parseLong(line.group(1)), line.group()))
                .toList());
  }
}
