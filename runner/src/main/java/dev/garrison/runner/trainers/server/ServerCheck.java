package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Weights;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;

/** Finds the mistakes in the options of a bundled parameter server that need no data. */
public final class ServerCheck {
  private ServerCheck() {}

  /** Builds the defence and the codec, if the run's trainer is such a server. */
  public static void run(TrainerParts parts) {
    String name = parts.config().trainer().name();
    if (!ServerTrainer.class.isAssignableFrom(
        parts.registry().describe(Trainer.KIND, name).type())) {
      return;
    }
    CheckedServer checked = CheckedServer.check(parts);
    if (checked.unweighted().isEmpty()) {
      CheckedServer.defence(parts, checked.view(), checked.cohort(), Weights.equal())
          .check(parts.registry(), parts.sending());
    }
  }
}
