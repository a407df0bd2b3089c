package dev.garrison.runner.training;

import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.weights.InitialWeights;
import java.util.Arrays;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Where a run's initial weights come from: its seed, or {@code --init-from}. One thread. */
final class RunStart {
  private static final Logger LOG = LogManager.getLogger();

  private RunStart() {}

  /** Opens the trainer of a run without class correction, and gives it its initial weights. */
  static Trainer newTrainer(TrainerParts parts) {
    Trainer trainer = RunPlugins.trainer(parts);
    try {
      initialize(trainer, parts, BiasShift.NONE);
      return trainer;
    } catch (RuntimeException | Error e) {
      trainer.close();
      throw e;
    }
  }

  /**
   * Gives a new run its initial weights.
   *
   * @return their hash, unless they are drawn
   */
  static Optional<String> initialize(Trainer trainer, TrainerParts parts, BiasShift shift) {
    Optional<InitialWeights> given = InitialWeights.of(parts.config());
    float[] values =
        given
            .map(weights -> weights.valuesFor(parts.experiment()))
            .orElseGet(() -> parts.replica().initialParameters(parts.config().numerics().seed()));
    if (given.isPresent() && !given.get().isBalanced() && parts.ensemble().isEmpty()) {
      // The given model has the class shares already, and they must not count twice
      values = shift.subtractedFrom(values);
    }
    int dimension = parts.replica().dimension();
    if (values.length == dimension) {
      trainer.initialize(values);
    } else {
      trainer.initializeTrained(
          Arrays.copyOf(values, dimension), Arrays.copyOfRange(values, dimension, values.length));
    }
    return given.map(InitialWeights::hash);
  }

  /**
   * What {@link #initialize} returned for a run that resumes. Its source need not exist any more.
   */
  static Optional<String> recorded(Checkpoint checkpoint, RunConfig config) {
    if (config.isGiven(HostFlags.INIT_FROM)) {
      LOG.info(
          "--init-from is ignored: the run resumes from its own checkpoint of step {}",
          checkpoint.step());
    }
    return Identity.parse(checkpoint.run()).text(HostFlags.INIT_FROM);
  }
}
