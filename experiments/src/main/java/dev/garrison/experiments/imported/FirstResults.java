package dev.garrison.experiments.imported;

import com.google.common.primitives.Floats;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TFUnimplementedException;
import org.tensorflow.exceptions.TensorFlowException;

/** Computes what a model from elsewhere says about a first batch. */
public final class FirstResults {
  private static final Seed SEED = new Seed(0);

  private FirstResults() {}

  /**
   * Computes one gradient twice, and evaluates once.
   *
   * @param replica of the experiment's model
   * @throws UserException if this fails, a result is not finite, or the two gradients differ
   */
  public static void check(Replica replica, Experiment experiment) {
    ReplicaOptions options = replica.options();
    if (options.gpu()) {
      // On a GPU, the gradient of a sound model may vary in its last bits
      var withoutGpu =
          new ReplicaOptions(options.workerThreads(), false, options.l1(), options.l2());
      try (Replica onProcessor =
          new Replica(experiment.model(), experiment.train().shape(), withoutGpu, OneDnn.AUTO)) {
        check(onProcessor, experiment);
      }
      return;
    }
    float[] first = replica.initialParameters(SEED);
    requireFinite("initial parameters", first);
    try (Parameters parameters = replica.initialModel(first)) {
      parameters.state().ifPresent(state -> requireFinite("initial state", state.toArray()));
      checkGradient(replica, parameters, experiment.train(), experiment.batchSize());
      int count = Math.min(experiment.test().size(), experiment.evalBatchSize());
      Dataset some = experiment.test().subset(IntStream.range(0, count).toArray());
      requireFinite(
          "loss of evaluate",
          (float) replica.evaluate(parameters, some, experiment.evalBatchSize()).loss());
    } catch (TensorFlowException | TFInvalidArgumentException | TFUnimplementedException e) {
      throw Failures.of("a first batch cannot be computed", e);
    }
  }

  private static void checkGradient(
      Replica replica, Parameters parameters, Dataset train, int batchSize) {
    Batch batch = new Batch(train.shape(), Math.min(batchSize, train.size()));
    for (int i = 0; i < batch.size(); i++) {
      train.read(i, batch, i);
    }
    try (GradientComputer lane = replica.lane(batch.size())) {
      float[] once = results(lane, parameters, batch);
      requireFinite("loss, gradient or state of gradient", once);
      if (!Arrays.equals(once, results(lane, parameters, batch))) {
        throw new UserException(
            "saved-model: signature gradient: two calls with the same inputs differ");
      }
    }
  }

  private static float[] results(GradientComputer lane, Parameters parameters, Batch batch) {
    float[] gradient = new float[parameters.dimension()];
    float[] statistics = new float[lane.stateSize()];
    float loss = lane.gradient(parameters, batch, SEED, gradient, statistics);
    return Floats.concat(gradient, statistics, new float[] {loss});
  }

  private static void requireFinite(String what, float... values) {
    for (float value : values) {
      if (!Float.isFinite(value)) {
        throw new UserException("saved-model: %s: not finite, %s".formatted(what, value));
      }
    }
  }
}
