package dev.garrison.runner.trainers.parts;

import dev.garrison.cluster.update.SoftSample;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.runner.config.Balancing;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.List;

/** How a run's workers treat classes of unequal size. */
public final class ClassBalance {
  private ClassBalance() {}

  /** Whether each worker balances the classes in its batches, fully or softly. */
  public static boolean inBatches(TrainerParts parts) {
    return parts.experiment().partition().order() == BatchOrder.BALANCED
        || parts.config().balancing().weights() != Balancing.ClassWeights.NONE;
  }

  /** Whether the model learns to predict as if all classes were equally common. */
  public static boolean inModel(TrainerParts parts) {
    return inBatches(parts) || parts.config().balancing().logitOffset();
  }

  /**
   * Whether class weights are worth suggesting, as far as sites, clients and privacy are concerned.
   */
  public static boolean isAvailable(TrainerParts parts) {
    return !parts.config().trainsTensors()
        && !parts.config().isPrivate()
        && !ComputedInPython.hasClient(parts.experiment().model());
  }

  /** Returns the stages that balance classes, unless the partition does that. */
  static List<PluginSpec> stages(TrainerParts parts) {
    if (parts.config().balancing().isSoft()) {
      if (parts.experiment().partition().order() != BatchOrder.SHUFFLED) {
        throw Flags.CLASS_WEIGHTS.refusal(
            "the partition has its own order of examples; take another, or leave this option out");
      }
      return List.of(PluginSpec.of(SoftSample.NAME), PluginSpec.of("offset-gradient"));
    }
    return parts.config().isFederated() && inBatches(parts)
        ? List.of(PluginSpec.of("balanced-sample"))
        : List.of();
  }
}
