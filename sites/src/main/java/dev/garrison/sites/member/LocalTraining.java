package dev.garrison.sites.member;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Seeded SGD on a site's own training examples. One thread. */
record LocalTraining(Replica replica, Experiment experiment, Seed seed) {
  static final ImmutableList<Double> RATES = ImmutableList.of(0.1, 0.01, 0.001);
  private static final int LEAST_BATCH = 32;

  /**
   * A trained model.
   *
   * @param loss on the training examples
   */
  record Result(ModelValues model, double rate, double loss) {}

  ModelValues untrained() {
    return new ModelValues(0, replica.initialParameters(seed), replica.initialState());
  }

  /**
   * Trains a copy of a model. A site is not told the server's learning rate. So without a given
   * one, the least training loss decides among three, and the test examples have no say.
   *
   * @return empty if training diverges
   */
  Optional<Result> train(ModelValues start, long steps, OptionalDouble rate) {
    return (rate.isPresent() ? Stream.of(rate.getAsDouble()) : RATES.stream())
        .map(tried -> descend(start, steps, tried))
        .filter(result -> Double.isFinite(result.loss()))
        .min(Comparator.comparingDouble(Result::loss));
  }

  private Result descend(ModelValues start, long steps, double rate) {
    Dataset data = experiment.train();
    ModelValues trained = descend(data, start, 0, steps, rate, () -> false);
    try (Parameters tensors = trained.tensors()) {
      return new Result(
          trained, rate, replica.evaluate(tensors, data, experiment.evalBatchSize()).loss());
    }
  }

  /**
   * Makes the steps [from, to) on some examples, with a copy of a model.
   *
   * @throws CancellationException once {@code stopped} is true
   */
  ModelValues descend(
      Dataset data, ModelValues start, long from, long to, double rate, BooleanSupplier stopped) {
    Batch batch =
        new Batch(
            data.shape(), Math.min(data.size(), Math.max(LEAST_BATCH, experiment.batchSize())));
    float[] parameters = start.parameters().clone();
    float[] state = start.state().clone();
    float[] gradient = new float[parameters.length];
    float[] statistics = new float[state.length];
    try (GradientComputer lane = replica.lane(batch.size());
        BatchSampler sampler =
            new BatchSampler(
                data, IntStream.range(0, data.size()).toArray(), seed.derive("batches"))) {
      for (long step = from; step < to; step++) {
        if (stopped.getAsBoolean()) {
          throw new CancellationException();
        }
        sampler.fill(step, batch);
        try (Parameters now = Parameters.copyOf(parameters)) {
          lane.gradient(now, batch, seed.derive("step", step), gradient, statistics);
        }
        for (int i = 0; i < parameters.length; i++) {
          parameters[i] -= (float) rate * gradient[i];
        }
        for (int i = 0; i < state.length; i++) {
          state[i] += (float) (1 - replica.stateDecay()) * (statistics[i] - state[i]);
        }
      }
    }
    return new ModelValues(start.step() + to - from, parameters, state);
  }
}
