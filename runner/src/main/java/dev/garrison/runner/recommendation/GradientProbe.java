package dev.garrison.runner.recommendation;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.Weight;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;

/**
 * Computes a few gradients at the server before a run starts, to fit the steps to the model.
 *
 * <p>It reads the server's own examples, and never a worker's message. Each result is a median over
 * at least 2f + 1 batches, one from each of as many workers' shares, so that f bad shares cannot
 * move the first norm outside the range of the others. Not thread-safe.
 */
final class GradientProbe implements AutoCloseable {
  /** Larger models are not measured, since a server would take too long on its own. */
  private static final long MAX_PARAMETERS = 5_000_000;

  /** The limit on the values in the gradients of one trial step. */
  private static final long MAX_VALUES = 50_000_000;

  /** The seed is fixed, so that runs on the same examples get the same options. */
  private static final Seed SEED = new Seed(0);

  /**
   * The medians over the batches of one step.
   *
   * @param active the number of nonzero values in a gradient
   */
  record Measurement(double norm, double loss, double active) {}

  private final Replica replica;
  private final GradientComputer computer;
  private final List<BatchSampler> samplers;
  private final Batch batch;
  private final float[] gradient;

  private GradientProbe(Replica replica, Batch batch, List<BatchSampler> samplers) {
    this.replica = replica;
    this.batch = batch;
    this.samplers = samplers;
    computer = replica.lane(batch.size());
    gradient = new float[replica.dimension()];
  }

  /** Applies a function to the run's probe. Returns empty if the server cannot measure. */
  static <T> Optional<T> with(Choices run, Function<GradientProbe, T> function) {
    Experiment experiment = run.experiment();
    Dataset data = run.mayReadData() ? experiment.train() : experiment.test();
    int count = Math.max(3, 2 * run.config.rounds().declared() + 1);
    long dimension = run.weights().stream().mapToLong(Weight::size).sum();
    if (data.access() == ExampleAccess.ABSENT
        || run.lacksServerData()
        || data.size() == 0
        || dimension > MAX_PARAMETERS
        || dimension * count > MAX_VALUES) {
      return Optional.empty();
    }
    try (TrainerParts parts = run.parts();
        GradientProbe probe =
            new GradientProbe(
                parts.replica(),
                new Batch(data.shape(), experiment.batchSize()),
                samplers(run, data, count))) {
      return Optional.of(function.apply(probe));
    }
  }

  private static List<BatchSampler> samplers(Choices run, Dataset data, int count) {
    List<int[]> shares = shares(run, data);
    BatchOrder order = run.balancesClasses() ? BatchOrder.BALANCED : BatchOrder.SHUFFLED;
    return IntStream.range(0, count)
        .mapToObj(
            k ->
                new BatchSampler(
                    data, shares.get(k % shares.size()), SEED.derive("batches", k), order))
        .toList();
  }

  private static List<int[]> shares(Choices run, Dataset data) {
    if (run.mayReadData()) {
      try {
        return List.of(
            run.experiment().partition().assign(data, run.config.population().workers(), SEED));
      } catch (IllegalArgumentException | UserException e) {
        // A partition may suit only the workers that compute. If it suits none, the run reports it.
        LogManager.getLogger().debug("measuring gradients on all examples: {}", e.getMessage());
      }
    }
    return List.of(IntStream.range(0, data.size()).toArray());
  }

  /** Measures the gradients of the initial model. */
  Measurement initial() {
    return measure(replica.initialParameters(SEED), 0, worker -> {});
  }

  /** Trains the initial model for some steps of a size, and measures its gradients then. */
  Measurement after(StepSize size, int steps) {
    float[] weights = replica.initialParameters(SEED);
    float[][] momenta = new float[samplers.size()][weights.length];
    int[] workers = IntStream.range(0, momenta.length).toArray();
    RuleContext context = RuleContext.of(workers.length, workers.length / 2);
    Aggregator rule =
        new Pipeline(
            context.preAggregators(
                List.of(PluginSpec.parse(ServerClipping.stage(size.threshold())))),
            context.rule(PluginSpec.of("median")));
    for (int step = 0; step < steps; step++) {
      measure(weights, step, worker -> addToMomentum(momenta[worker]));
      rule.aggregate(new Proposals(step, workers, momenta), gradient);
      Vectors.axpy((float) -size.rate(), gradient, weights);
    }
    return measure(weights, steps, worker -> {});
  }

  private void addToMomentum(float[] momentum) {
    if (Vectors.allFinite(gradient)) {
      Vectors.scale((float) RateChoice.MOMENTUM, momentum, momentum, 0, momentum.length);
      Vectors.axpy((float) (1 - RateChoice.MOMENTUM), gradient, momentum);
    }
  }

  /** Computes each worker's gradient in turn, and calls the listener while it is in the field. */
  private Measurement measure(float[] weights, int step, IntConsumer listener) {
    double[] norms = new double[samplers.size()];
    double[] losses = new double[norms.length];
    double[] active = new double[norms.length];
    try (Parameters parameters = replica.initialModel(weights)) {
      for (int k = 0; k < norms.length; k++) {
        samplers.get(k).fill(step, batch);
        losses[k] =
            computer.gradient(
                parameters, batch, SEED.derive("step", step).derive("worker", k), gradient);
        double squares = 0;
        int nonzero = 0;
        for (float value : gradient) {
          squares += (double) value * value;
          nonzero += Math.abs(value) > 0 ? 1 : 0;
        }
        norms[k] = Math.sqrt(squares);
        active[k] = nonzero;
        listener.accept(k);
      }
    }
    return new Measurement(median(norms), median(losses), median(active));
  }

  /** Sorting puts NaN last, so it counts as one outlier and does not spoil the median. */
  private static double median(double[] values) {
    Arrays.sort(values);
    return values[values.length / 2];
  }

  @Override
  public void close() {
    samplers.forEach(BatchSampler::close);
    computer.close();
  }
}
