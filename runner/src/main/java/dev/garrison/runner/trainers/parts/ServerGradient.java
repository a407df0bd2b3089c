package dev.garrison.runner.trainers.parts;

import com.google.common.base.Preconditions;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.space.Row;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.update.LocalMomentum;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.traits.ClientRound;
import dev.garrison.runner.config.ReproducibilityOptions;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;

/**
 * The server's own gradient, on a few trusted examples. The seed draws them from the training data,
 * unless a Python program gives its own; they form one batch, the same at every step. The gradient
 * is computed once per step, however often the rule asks for it. It depends only on the seed, the
 * step and the parameters, so checkpoints need not store it. Only the training loop calls this.
 *
 * <p>Rules take its length for that of an honest proposal, so the server makes the workers' local
 * steps, and clips as they do.
 */
public final class ServerGradient implements TrustedGradient, AutoCloseable {
  private final GradientComputer lane;
  private final Batch batch;
  private final Seed draws;
  private final float[] gradient;
  private final float clip;
  private final boolean hasClient;
  private float[] model = {};
  private long step = -1;

  /** The step's parameters, whose running averages also serve other points. Not owned. */
  private Parameters current;

  ServerGradient(
      Replica replica,
      Dataset train,
      int examples,
      float clip,
      Seed seed,
      BatchOrder order,
      boolean hasClient) {
    this.hasClient = hasClient;
    this.clip = clip;
    if (examples > train.size()) {
      throw Flags.TRUSTED_EXAMPLES.refusal(
          "expected at most the " + train.size() + " training examples, got " + examples);
    }
    batch = new Batch(train.shape(), examples);
    int[] all = IntStream.range(0, train.size()).toArray();
    try (BatchSampler sampler = new BatchSampler(train, all, seed, order)) {
      // The first batch of a shuffled order contains no example twice.
      sampler.fill(0, batch);
    }
    draws = seed.derive("draws");
    lane = replica.lane(examples);
    gradient = new float[replica.dimension()];
  }

  /**
   * That of a run; empty if its rule needs none.
   *
   * @throws UserException if {@code --trusted-examples} is too large or has no effect
   */
  public static Optional<ServerGradient> of(TrainerParts parts) {
    RunConfig config = parts.config();
    if (RunRules.asks(parts.registry(), config.aggregator(), TrustedGradient.class)) {
      ReproducibilityOptions numerics = config.numerics();
      Optional<Dataset> given = PythonExperiment.trustedExamples(parts.experiment().model());
      // Balancing would repeat some of the given examples, and leave out others
      boolean balances = given.isEmpty() && ClassBalance.inModel(parts);
      return Optional.of(
          new ServerGradient(
              parts.replica(),
              given.orElseGet(() -> trustedData(parts)),
              numerics.trustedExamples(),
              numerics.workerClip(),
              numerics.seed().derive("trusted-examples"),
              balances ? BatchOrder.BALANCED : BatchOrder.SHUFFLED,
              ComputedInPython.hasClient(parts.experiment().model())));
    }
    if (config.isGiven(Flags.TRUSTED_EXAMPLES)) {
      LogManager.getLogger()
          .warn(
              "--trusted-examples: ignored: --aggregator {} makes no use of them, fltrust and zeno do; leave it out",
              config.aggregator().name());
    }
    return Optional.empty();
  }

  private static Dataset trustedData(TrainerParts parts) {
    if (!(parts.experiment() instanceof Federated sites)) {
      return parts.experiment().train();
    }
    return sites
        .serverData()
        .orElseThrow(() ->
            Flags.AGGREGATOR.refusal(
                parts.config().aggregator().name()
                    + " needs examples at the server; give --test-data"))
        .train();
  }

  /**
   * Computes the gradient of a step.
   *
   * @param now number of the step
   * @param parameters the same that the workers use
   * @param work what the workers compute
   * @throws DivergedException if it is not finite
   */
  public void computeAt(long now, Parameters parameters, LocalWork work) {
    float loss = work.steps() == 0 ? gradient(now, parameters) : descend(now, parameters, work);
    if (!Vectors.allFinite(gradient)) {
      throw new DivergedException(
          "step %d: the server's own gradient is not finite, its loss is %s: the model diverged"
              .formatted(now + 1, loss));
    }
    if (clip > 0) {
      float factor = (float) Math.min(1, clip / RowNorms.of(gradient));
      Vectors.scale(factor, gradient, gradient, 0, gradient.length);
    }
    step = now;
    current = parameters;
  }

  private float gradient(long number, Parameters parameters) {
    return lane.gradient(parameters, batch, draws.derive("step", number), gradient);
  }

  /** Leaves the model delta in the place of the gradient; returns the last loss. */
  private float descend(long now, Parameters start, LocalWork work) {
    if (hasClient) {
      ClientRound round =
          new ClientRound(now, work.steps(), work.rate(), ClientMemory.ofServer(), false);
      return lane.clientDelta(
          start, batch, round, draws.derive("step", now), Row.of(gradient), new float[0]);
    }
    model = model.length == 0 ? new float[gradient.length] : model;
    start.copyTo(model);
    LocalMomentum momentum = new LocalMomentum(work.momentum(), gradient.length);
    float loss = Float.NaN;
    for (int k = 0; k < work.steps(); k++) {
      try (Parameters reached = Parameters.copyOf(model).inRoundFrom(start)) {
        loss = gradient(now * work.steps() + k, reached);
      }
      momentum.applyTo(gradient);
      Vectors.axpy(-work.rate(), gradient, model);
    }
    start.copyTo(gradient);
    Vectors.axpy(-1, model, gradient);
    return loss;
  }

  @Override
  public void compute(long asked, float[] out) {
    if (asked != step) {
      throw new IllegalStateException(
          "the server's own gradient is that of step " + step + ", asked for that of " + asked);
    }
    System.arraycopy(gradient, 0, out, 0, out.length);
  }

  @Override
  public float loss(float[] at) {
    return evaluate(at, new float[0]);
  }

  @Override
  public float gradient(float[] at, float[] out) {
    checkLength("out", out);
    return evaluate(at, out);
  }

  /**
   * Computes no gradient if {@code out} is empty. Synchronized, since a rule may score its rows in
   * parallel.
   */
  private synchronized float evaluate(float[] at, float[] out) {
    checkLength("at", at);
    try (Parameters there = Parameters.copyOf(at).withStateOf(current).inRoundFrom(current)) {
      return lane.gradient(there, batch, draws.derive("step", step), out);
    }
  }

  private void checkLength(String name, float[] vector) {
    Preconditions.checkArgument(
        vector.length == gradient.length,
        "%s: expected length %s, got %s",
        name,
        gradient.length,
        vector.length);
  }

  @Override
  public void close() {
    lane.close();
  }
}
