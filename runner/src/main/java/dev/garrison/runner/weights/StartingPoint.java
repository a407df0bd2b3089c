package dev.garrison.runner.weights;

import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;

/**
 * The data and the model that a new run will start with, for measurements before it. Under {@code
 * --init-from}, these are the stored weights, and the data as their schema reads them. Not
 * thread-safe.
 */
public final class StartingPoint {
  private final TrainerParts parts;
  private final float[] weights;

  /** The running averages, of which most models have none. */
  private final float[] state;

  private StartingPoint(TrainerParts parts, Optional<float[]> stored, Seed seed) {
    this.parts = parts;
    Replica replica = parts.replica();
    int dimension = replica.dimension();
    weights =
        stored
            .map(values -> Arrays.copyOf(values, dimension))
            .orElseGet(() -> replica.initialParameters(seed));
    state =
        stored
            .map(values -> Arrays.copyOfRange(values, dimension, values.length))
            .orElseGet(replica::initialState);
  }

  /**
   * Applies a function to a run's starting point, and closes the parts. Returns empty if the stored
   * weights cannot be used, which the run itself reports.
   *
   * @param seed for weights that are drawn
   */
  public static <T> Optional<T> with(
      TrainerParts own, Seed seed, Function<StartingPoint, T> function) {
    try (TrainerParts parts = Quietly.get(() -> withKeptSchema(own))) {
      Optional<float[]> stored;
      try {
        stored =
            Quietly.get(() ->
                InitialWeights.of(parts.config())
                    .map(given -> given.valuesFor(parts.experiment())));
      } catch (UserException e) {
        LogManager.getLogger().debug("the initial weights are not measured: {}", e.getMessage());
        return Optional.empty();
      }
      return Optional.of(function.apply(new StartingPoint(parts, stored, seed)));
    }
  }

  private static TrainerParts withKeptSchema(TrainerParts own) {
    return KeptSchema.parts(
        own.config(),
        own,
        kept -> new TrainerParts(own.registry(), kept, own.transport(), own.stop()));
  }

  /** Returns the data. */
  public Experiment experiment() {
    return parts.experiment();
  }

  /** Returns what computes the model. */
  public Replica replica() {
    return parts.replica();
  }

  /** Returns the parts of the run. They stay open while the function of {@link #with} runs. */
  public TrainerParts parts() {
    return parts;
  }

  /** Starts a trainer from here. */
  public void initialize(Trainer trainer) {
    if (state.length == 0) {
      trainer.initialize(weights);
    } else {
      trainer.initializeTrained(weights, state);
    }
  }

  /** Returns the weights with their running averages. The caller closes the result. */
  public Parameters model() {
    Parameters model = Parameters.copyOf(weights);
    return state.length == 0 ? model : model.withState(Parameters.copyOf(state));
  }
}
