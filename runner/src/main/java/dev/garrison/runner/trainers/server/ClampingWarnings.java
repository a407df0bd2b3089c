package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.algorithms.ClampingLoss;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.RunRules;

/**
 * Warns if a defence that judges each coordinate by itself discards most of what the workers send.
 * Not thread-safe.
 */
final class ClampingWarnings {
  /**
   * The step at which gradients are measured. Momentum has then filled in a batch's chance zeros.
   */
  private static final int GRADIENT_STEP = 20;

  private final TrainerParts run;
  private final ServerComponents parts;
  private boolean measured;

  ClampingWarnings(TrainerParts run, ServerComponents parts) {
    this.run = run;
    this.parts = parts;
  }

  /** Checks a step that was applied, while its rows exist. */
  void check(Proposals proposals) {
    if (!measured && (sendsDeltas() || proposals.step() + 1 >= GRADIENT_STEP)) {
      measured = true;
      // Sparse codecs have a warning of their own, and signs have no magnitude
      if (parts.sparse.isEmpty() && proposals.signs().isEmpty()) {
        RunRules.properties(run.registry(), run.config())
            .needingDenseRows()
            .ifPresent(stage -> measure(stage, proposals));
      }
    }
  }

  private boolean sendsDeltas() {
    return run.config().sendsDeltas();
  }

  private void measure(PluginSpec stage, Proposals proposals) {
    ClampingLoss loss = ClampingLoss.of(proposals.handles(), parts.defence.cohort().f());
    // Gradients and later deltas are mostly noise, whose removal does no harm
    double share = sendsDeltas() && proposals.step() == 0 ? loss.removed() : loss.unshared();
    if (share > ClampingLoss.MAX_SHARE) {
      run.notes()
          .report(
              "%s: it judges each coordinate by itself, and most of the median worker's update lies outside the other workers' range, so the model may miss what only a few workers know; compare the run with --aggregator caf alone, which lets plain backdoors through"
                  .formatted(stage.name()));
    }
  }
}
