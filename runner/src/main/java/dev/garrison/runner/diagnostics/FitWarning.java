package dev.garrison.runner.diagnostics;

import com.google.common.math.StatsAccumulator;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Floats;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.results.scores.Scores;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.optimizers.Sgd;
import dev.garrison.runner.optimizers.Sgdw;
import dev.garrison.runner.recommendation.FallingRate;
import dev.garrison.runner.recommendation.ServerClipping;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/** Tells the user of a finished run that its net died, overfits or underfits, with the remedy. */
final class FitWarning {
  /** A useless net that keeps a smaller share of its nonzero gradient values has died. */
  private static final double MIN_ACTIVE_SHARE = 0.2;

  /** Larger nets are not checked, since the server may lack the memory for their gradients. */
  private static final int MAX_PARAMETERS = 5_000_000;

  /** A shorter run is only a check that training starts. */
  private static final int MIN_STEPS = 40;

  private static final String DECAY = "weight-decay";

  private final TrainerParts parts;
  private final Trainer trainer;
  private final RunConfig config;
  private final Optional<FallingRate> rate;
  private final boolean linear;

  FitWarning(TrainerParts parts, Trainer trainer) {
    this.parts = parts;
    this.trainer = trainer;
    config = parts.config();
    rate = FallingRate.of(config.learningRate());
    linear = parts.experiment().model().weights(parts.experiment().train().shape()).size() <= 2;
  }

  /** Returns the warning for a final model. A simulated attack may be the cause, so it has none. */
  Optional<String> find(Parameters model, Scores test, OptionalDouble trainingLoss) {
    if (!config.population().faulty().isEmpty()) {
      return Optional.empty();
    }
    boolean hasServerModel = config.isServed() && !parts.config().trainsTensors();
    if (hasServerModel && !test.useless().isEmpty() && isDead(model)) {
      return Optional.of(text(FitDiagnosis.DEAD));
    } else if (trainingLoss.isEmpty() || config.isPrivate()) {
      // Private losses are withheld, and a few rounds give too few of them
      return underfitsByTestAlone(model, test)
          ? Optional.of(text(FitDiagnosis.UNDERFIT))
          : Optional.empty();
    }
    // A worker's own model has a lower loss than the joint one, which would look like overfitting
    boolean lossesCompare = hasServerModel && !config.sendsDeltas();
    return FitDiagnosis.of(trainingLoss.getAsDouble(), test)
        .filter(diagnosis -> lossesCompare || diagnosis == FitDiagnosis.UNDERFIT)
        .map(this::text);
  }

  /** An overconfident classifier has a high test loss too, so its answers are looked at. */
  private boolean underfitsByTestAlone(Parameters model, Scores test) {
    long gradients = trainer.step() * Math.max(1, config.rounds().localSteps());
    return gradients >= MIN_STEPS
        && FitDiagnosis.of(test.evaluation().loss(), test)
            .equals(Optional.of(FitDiagnosis.UNDERFIT))
        && (test.classes().isEmpty()
            || confidence(parts, model).orElse(1) < test.evaluation().accuracy().orElse(0));
  }

  private String text(FitDiagnosis diagnosis) {
    return switch (diagnosis) {
      case DEAD ->
          "the net has died: most of its units no longer respond to any example; standardize its inputs if they are not, or train anew with the rate that --f alone chooses, or with "
              + rate.map(falling -> "--lr " + FallingRate.roundedText(falling.peak() / 30))
                  .orElse("a far lower --lr");
      case OVERFIT ->
          "the model overfits, or the test examples are of another kind: its test loss is far above its training loss; train anew with "
              + (isSgd()
                  ? withDecay(decay() > 0 ? 4 * decay() : 0.02)
                  : "--validation-share 0.1 --keep-best");
      case UNDERFIT ->
          "the model underfits: "
              + (parts.experiment().train().shape().isClassification()
                  ? "it is less confident than its accuracy allows"
                  : "its predictions vary less than they should")
              + "; standardize its inputs if they are tiny, or try a new run with "
              + longerSteps();
    };
  }

  private String longerSteps() {
    if (config.sendsDeltas()) {
      return parts.config().trainsTensors()
          ? "more steps or a higher learning rate at the sites"
          : "more steps or a larger --local-learning-rate";
    }
    // Only clipping makes a higher rate safe, and nets leave less room than linear models
    return rate.filter(falling -> isSgd() && ServerClipping.isFirstIn(config.preAggregators()))
        .map(falling ->
            "--lr %s and the defence that --f alone chooses"
                .formatted(FallingRate.roundedText((linear ? 4 : 3) * falling.peak())))
        .orElse("more steps or a larger --lr");
  }

  private boolean isSgd() {
    return parts.registry().isOneOf(config.optimizer(), Sgd.class, Sgdw.class);
  }

  private double decay() {
    return Optional.ofNullable(config.optimizer().args().get(DECAY))
        .map(Doubles::tryParse)
        .orElse(0.0);
  }

  private String withDecay(double decay) {
    PluginSpec optimizer =
        config.optimizer().isOneOf(Sgdw.class) ? config.optimizer() : PluginSpec.of("sgdw");
    return "--optimizer " + optimizer.set(DECAY, FallingRate.roundedText(decay));
  }

  /**
   * Compares the gradients of the initial and the final model on one batch. It comes from a
   * worker's examples unless they are remote or private, since a user's code for training expects
   * no others.
   */
  private boolean isDead(Parameters model) {
    Experiment experiment = parts.experiment();
    boolean usesTest =
        config.isFederated()
            || experiment.train().access() == ExampleAccess.STREAMED
            || config.isPrivate();
    Dataset data = usesTest ? experiment.test() : experiment.train();
    if (linear
        || data.access() == ExampleAccess.ABSENT
        || data.size() == 0
        || parts.replica().dimension() > MAX_PARAMETERS) {
      return false;
    }
    Seed seed = config.numerics().seed();
    Replica replica = parts.replica();
    Batch batch = new Batch(data.shape(), experiment.batchSize());
    int[] rows =
        usesTest
            ? IntStream.range(0, data.size()).toArray()
            : trainer.assignments().byWorker().firstEntry().getValue().shard();
    try (BatchSampler sampler = new BatchSampler(data, rows, seed);
        GradientComputer computer = replica.lane(batch.size());
        Parameters initial = replica.initialModel(replica.initialParameters(seed))) {
      sampler.fill(0, batch);
      float[] gradient = new float[replica.dimension()];
      computer.gradient(initial, batch, seed, gradient);
      double before = countNonzero(gradient);
      computer.gradient(model, batch, seed, gradient);
      return countNonzero(gradient) < MIN_ACTIVE_SHARE * before;
    }
  }

  private static int countNonzero(float[] values) {
    return (int) IntStream.range(0, values.length).filter(k -> values[k] != 0).count();
  }

  /**
   * Measures the mean probability that a classifier gives its answers to the test examples. Returns
   * empty if the test examples are elsewhere, or the parameters are several models.
   */
  private static OptionalDouble confidence(TrainerParts parts, Parameters model) {
    Dataset test = parts.experiment().test();
    if (test.access() == ExampleAccess.ABSENT || test.size() == 0 || parts.ensemble().isPresent()) {
      return OptionalDouble.empty();
    }
    int classes = test.shape().classes();
    StatsAccumulator confidence = new StatsAccumulator();
    parts
        .replica()
        .evaluate(
            model,
            test,
            parts.experiment().evalBatchSize(),
            (batch, logits) -> {
              for (int from = 0; from < logits.length; from += classes) {
                confidence.add(topProbability(Arrays.copyOfRange(logits, from, from + classes)));
              }
            });
    return OptionalDouble.of(confidence.mean());
  }

  private static double topProbability(float[] logits) {
    float top = Floats.max(logits);
    return 1
        / IntStream.range(0, logits.length).mapToDouble(k -> StrictMath.exp(logits[k] - top)).sum();
  }
}
