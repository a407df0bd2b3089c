package dev.garrison.runner.notes;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and recognizes the warning that workers went on from an outdated state. Runs store it, so
 * its beginning must not change. Steps count from 1, as in {@code metrics.csv}.
 */
public final class ResetWarning {
  /** The part of a checkpoint that records resets. */
  public static final String PART = "resets";

  private static final String START = "reset at step ";
  private static final Pattern STEP = Pattern.compile(START + "(\\d{1,18}): ");

  private ResetWarning() {}

  /** Returns the warning for the first step that used a proposal of these workers again. */
  public static String of(long step, String workers) {
    return START
        + step
        + ": the server could not restore the latest momentum or other state of "
        + workers
        + ", so from this step on the run may differ from an uninterrupted one";
  }

  /** Returns the step of such a warning; empty for any other text. */
  public static OptionalLong step(String warning) {
    Matcher matcher = STEP.matcher(warning);
    return matcher.lookingAt()
        ? OptionalLong.of(Long.parseLong(matcher.group(1)))
        : OptionalLong.empty();
  }
}
