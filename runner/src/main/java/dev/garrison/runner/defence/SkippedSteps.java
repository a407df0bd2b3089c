package dev.garrison.runner.defence;

import dev.garrison.aggregators.Traits;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.stored.Identity;
import java.util.Optional;

/** Tells whether a defence skipped more steps than is usual for it. */
public final class SkippedSteps {
  private SkippedSteps() {}

  /** Judges a run by how many of its steps made no update. */
  public static Optional<Degradation> judge(Identity identity, long skipped, long steps) {
    return judge(identity, skipped, steps, Optional.empty());
  }

  /** The same with the cause and its remedy, where more is known of them. */
  public static Optional<Degradation> judge(
      Identity identity, long skipped, long steps, Optional<String> cause) {
    boolean filters = DefenceProperties.has(identity, Traits.Trait.REJECTS_OFTEN);
    if (filters ? 20 * skipped <= 19 * steps : 2 * skipped <= steps) {
      return Optional.empty();
    }
    String what =
        skipped == steps
            ? "every step was skipped, so the model is unchanged"
            : skipped + " of " + steps + " steps were skipped";
    return Optional.of(
        new Degradation(
            Degradation.Kind.SKIPPED,
            what
                + ": "
                + cause.orElse(
                    "the rule had too few usable proposals; take more workers or a smaller --f")));
  }
}
