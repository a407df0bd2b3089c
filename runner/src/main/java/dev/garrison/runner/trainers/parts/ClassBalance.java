package dev.garrison.runner.trainers.parts;

import dev.garrison.cluster.update.SoftSample;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.calibration.PriorShift;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.tensors.Tensors;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.List;

/** How a run's workers treat classes of unequal size. */
public final class ClassBalance {
  private ClassBalance() {}

  /** Whether each worker balances the classes in its batches, fully or softly. */
  public static boolean inBatches(TrainerParts parts) {
    return parts.experiment().partition().order() == BatchOrder.BALANCED
        || Flags.CLASS_WEIGHTS.unusual(parts.config().options()).isPresent();
  }

  /** Whether the model learns to predict as if all classes were equally common. */
  public static boolean inModel(TrainerParts parts) {
    return inBatches(parts) || Flags.LOGIT_OFFSET.isGiven(parts.config().options());
  }

  /** Whether class weights are worth suggesting, as far as sites and privacy are concerned. */
  public static boolean isAvailable(TrainerParts parts) {
    return !(parts.experiment() instanceof Tensors)
        && !Flags.PRIVACY.isGiven(parts.config().options());
  }

  /**
   * Returns the amounts on the logits that undo a run's balancing.
   *
   * @param counts each worker's number of examples of each class
   * @param liars the number of workers whose counts may be false
   */
  public static double[] priorShift(OptionValues run, List<int[]> counts, int liars) {
    return Flags.balancesSoftly(run)
        ? PriorShift.ofSoft(counts, liars)
        : PriorShift.of(counts, liars, Flags.LOGIT_OFFSET.isGiven(run));
  }

  /** Returns the stages that balance classes, unless the partition does that. */
  static List<PluginSpec> stages(TrainerParts parts) {
    if (Flags.balancesSoftly(parts.config().options())) {
      if (parts.experiment().partition().order() != BatchOrder.SHUFFLED) {
        throw Flags.CLASS_WEIGHTS.refusal(
            "the partition has its own order of examples; take another, or leave this option out");
      }
      return List.of(PluginSpec.of(SoftSample.NAME), PluginSpec.of("offset-gradient"));
    }
    return parts.experiment() instanceof Federated && inBatches(parts)
        ? List.of(PluginSpec.of("balanced-sample"))
        : List.of();
  }
}
