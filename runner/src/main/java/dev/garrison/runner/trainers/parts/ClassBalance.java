package dev.garrison.runner.trainers.parts;

import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.tensors.Tensors;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.List;

/** How a run's workers treat classes of unequal size. */
public final class ClassBalance {
  private ClassBalance() {}

  /** Whether each worker draws its classes equally often. */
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

  /** The stage that balances the batches of sites, if they need one. */
  static List<PluginSpec> stages(TrainerParts parts) {
    return parts.experiment() instanceof Federated && inBatches(parts)
        ? List.of(PluginSpec.of("balanced-sample"))
        : List.of();
  }
}
