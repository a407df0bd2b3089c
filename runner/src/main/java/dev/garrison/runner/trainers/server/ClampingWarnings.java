package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.AdaptiveStage;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.algorithms.ClampingLoss;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.internal.RunRules;
import java.util.HashSet;
import java.util.Set;
import org.apache.logging.log4j.LogManager;

/**
 * Warns if a defence that judges each coordinate by itself discards most of what the workers send,
 * or if it has stopped clamping for that reason. Not thread-safe.
 */
final class ClampingWarnings {
  /**
   * The step at which gradients are measured. Momentum has then filled in a batch's chance zeros.
   */
  private static final int GRADIENT_STEP = 20;

  /** Clamping 2f values also removes more of mere noise, so its limit is higher than usual. */
  private static final double MAX_HIDDEN_LOSS = 0.7;

  private final TrainerParts run;
  private final ServerComponents parts;
  private final Set<String> reported = new HashSet<>();
  private boolean measured;

  ClampingWarnings(TrainerParts run, ServerComponents parts) {
    this.run = run;
    this.parts = parts;
  }

  /** Checks a step that was applied, while its rows exist. */
  void check(Proposals proposals) {
    for (AdaptiveStage stage : parts.inUse.stages(AdaptiveStage.class)) {
      stage.warning().ifPresent(this::warn);
      if (proposals.step() == 0 && stage.warning().isEmpty()) {
        checkMargin(proposals);
      }
    }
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

  /**
   * Liars widen a column's range by at most f places, so clamping 2f values undoes what they hide.
   */
  private void checkMargin(Proposals proposals) {
    if (ClampingLoss.of(proposals.rows(), 2 * parts.defence.cohort().f()).removed()
        > MAX_HIDDEN_LOSS) {
      warn(
          "auto-winsorize: the workers' first updates differ widely, and a liar may have kept the clamping on, which erases what only a few workers know; if they have their own classes or users, give --aggregator caf --lr 1");
    }
  }

  private boolean sendsDeltas() {
    return RunRules.sendsDeltas(run.config());
  }

  private void measure(PluginSpec stage, Proposals proposals) {
    ClampingLoss loss = ClampingLoss.of(proposals.rows(), parts.defence.cohort().f());
    // Gradients and later deltas are mostly noise, whose removal does no harm
    double share = sendsDeltas() && proposals.step() == 0 ? loss.removed() : loss.unshared();
    if (share > ClampingLoss.MAX_SHARE) {
      warn(
          "%s: it judges each coordinate by itself, and most of the median worker's update lies outside the other workers' range, so the model may miss what only a few workers know; compare the run with --aggregator caf alone, which lets plain backdoors through"
              .formatted(stage.name()));
    }
  }

  private void warn(String line) {
    if (reported.add(line)) {
      LogManager.getLogger().warn(line);
      run.notes().warn(line);
    }
  }
}
