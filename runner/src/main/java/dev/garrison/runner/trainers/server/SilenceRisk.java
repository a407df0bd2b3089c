package dev.garrison.runner.trainers.server;

import dev.garrison.runner.trainers.TrainerParts;
import java.util.Optional;

/**
 * Finds out whether the declared liars can halt training by sending nothing. A missing proposal may
 * be an honest one, so it does not lower f, and the rule still needs all of its rows.
 */
final class SilenceRisk {
  private SilenceRisk() {}

  /** Returns a line if the defence has too few proposals once f of a step's workers are silent. */
  static Optional<String> describe(TrainerParts run, Defence defence) {
    // A buffer fills from the other workers, and a redundant batch from its other holders
    if (run.config().arrivals().isPresent() || run.copies().replication() > 1) {
      return Optional.empty();
    }
    int n = defence.cohort().n();
    int f = defence.cohort().f();
    int needed = defence.minimum();
    if (f == 0 || n - f >= needed) {
      return Optional.empty();
    }
    int enough = n - needed + 1;
    return Optional.of(
        "liars can halt training by silence: the defence needs %d proposals from the %d workers of a step, so it skips every step in which %s silent; with f = %d, it takes %d workers in a step to rule that out"
            .formatted(needed, n, enough == 1 ? "one is" : enough + " are", f, needed + f));
  }
}
