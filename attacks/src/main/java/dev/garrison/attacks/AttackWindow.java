package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.core.Arg;
import java.util.OptionalInt;

/**
 * The steps at which attackers act, counted from 1 as in a run's files.
 *
 * @param first at least 1
 * @param last included
 * @param every at least 1
 */
public record AttackWindow(
    @Arg(name = "first", value = "1", min = 1, help = "first step that is attacked") int first,
    @Arg(name = "last", min = 1, help = "last step that may be attacked; no end when not given")
        OptionalInt last,
    @Arg(name = "every", value = "1", min = 1, help = "steps from one attack to the next")
        int every) {
  /** Refuses an empty window. */
  public AttackWindow {
    checkArgument(
        last.orElse(first) >= first,
        "needs last >= first, got %s and %s",
        last.orElse(first),
        first);
  }

  boolean contains(long step) {
    return step >= first
        && (last.isEmpty() || step <= last.getAsInt())
        && (step - first) % every == 0;
  }
}
