package dev.garrison.runner.recommendation;

import static dev.garrison.runner.recommendation.FallingRate.rounded;

import com.google.common.primitives.Doubles;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PluginTree;
import dev.garrison.runner.options.PrivacyRequest;
import dev.garrison.runner.schedules.Trapezoid;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the momentum, the learning rate and its schedule.
 *
 * <p>{@link StepChoice} fits the steps of SGD to the model. Where the server does not clip, workers
 * clip their gradients to norm 1, so that a steep loss gets steps of a bounded length.
 */
final class RateChoice {
  static final double MOMENTUM = 0.9;

  /** The rate where nothing bounds the gradients, or where trained weights are to be kept. */
  static final double CAUTIOUS = 0.1;

  /** The same for a regression, whose gradients grow with its errors. */
  static final double OF_REGRESSION = 0.02;

  /** The rate where each step moves every weight by about the rate. */
  private static final double PER_WEIGHT = 0.005;

  /** The deviation that the noise of a private run may add to a weight, over all steps. */
  private static final double MOST_NOISE = 0.2;

  private final Choices run;
  private final Optimizer optimizer;

  RateChoice(Choices run) {
    this.run = run;
    optimizer =
        Flags.OPTIMIZER.blamedFor(
            () -> run.registry.create(Optimizer.KIND, run.config.optimizer(), Bindings.none()));
  }

  void make() {
    chooseMomentum();
    LocalRateChoice.make(run);
    if (run.kind == RunKind.SHORT_FORM_OF_GIVEN_LENGTH && !run.sendsDeltas()) {
      TaskSchedule.endAtZero(run);
    }
    if (keepsOwnSchedule()) {
      StepChoice.warnOfOwnSchedule(run);
      return;
    }
    long steps = run.lastStep(0);
    chooseSteps(StepChoice.appliesTo(run) ? StepSize.of(run) : StepSize.unfitted(run), steps);
  }

  private boolean keepsOwnSchedule() {
    return !run.isOpen(Flags.LEARNING_RATE) && (run.givenPeak().isEmpty() || run.isShortForm());
  }

  /** Chooses the server's options for steps of a size, in a run of a length; 0 if it has no end. */
  void chooseSteps(StepSize wanted, long steps) {
    if (keepsOwnSchedule()) {
      return;
    }
    double maxRate = maxRateUnderDecay();
    StepSize size =
        StepChoice.appliesTo(run) ? StepChoice.make(run, wanted, steps, maxRate) : wanted;
    boolean serverClips = ServerClipping.firstStage(run.chosen()).isPresent();
    double peak =
        run.givenPeak()
            .orElseGet(
                () -> Math.min(maxRate, rounded(serverClips ? size.rate() : peak(steps, size))));
    if (run.givenPeak().isPresent()
        && peak > 0
        && !serverClips
        && !run.sendsDeltas()
        && !run.isPrivate()
        && !run.codec().packsSigns()) {
      // A low rate may be meant for long gradients, so the bound is on the step
      run.choose(
          Flags.WORKER_CLIP,
          FallingRate.text(rounded(clip(size) / Doubles.constrainToRange(peak, 1e-9, 1))));
    }
    if (appliesDeltasInFull(peak) && steps == 0) {
      run.choose(Flags.LEARNING_RATE, 1);
    } else if (appliesDeltasInFull(peak)) {
      // A run that was given no length is usually stopped long before its rate falls
      double ofMeanOne = Flags.hasLength(run.given) ? Trapezoid.ofMeanOne(steps) : 1;
      double held = Math.min(maxRate, Math.round(100 * ofMeanOne) / 100.0);
      run.schedule(new FallingRate(held, 1, true, List.of(steps)));
    } else if (steps > 0) {
      run.schedule(new FallingRate(peak, power(serverClips), List.of(steps)));
    } else {
      run.choose(
          Flags.LEARNING_RATE,
          FallingRate.text(rounded(run.sendsDeltas() ? peak : CAUTIOUS * peak)));
      run.warnings.add(
          "the run has no end, so its learning rate cannot fall, and an attacker can make the model oscillate; give a positive --max-step");
    }
  }

  /**
   * Returns the highest rate that a given weight decay allows. A step multiplies the weights by 1 −
   * rate × decay, which must not be negative.
   */
  private double maxRateUnderDecay() {
    double decay = Doubles.constrainToRange(argument("weight-decay"), 1e-9, 1e9);
    return BigDecimal.ONE
        .divide(BigDecimal.valueOf(decay), new MathContext(2, RoundingMode.DOWN))
        .doubleValue();
  }

  private double power(boolean serverClips) {
    if (run.sendsDeltas() || run.givenPeak().isPresent()) {
      // A delayed delta's rate cannot start above 1, so it stays high for longer. So does a user's
      // rate,
      // which is usually one that works as a constant.
      return 0.5;
    }
    // A regression follows its last batches closely, so it needs many steps at a low rate to find
    // the mean
    return serverClips && run.isRegression() ? 3 : 1;
  }

  /**
   * Returns whether the server's rates have the mean 1, as in FedAvg. They must still fall, or
   * liars who wait could spend all their room in the last rounds. But a rate that fell from 1 would
   * discard much of a short run's progress, and one that fell from 2 could overshoot a worker whose
   * own optimizer has momentum.
   */
  private boolean appliesDeltasInFull(double peak) {
    return run.sendsDeltas()
        && peak == 1
        && run.givenPeak().isEmpty()
        && run.config.isServed()
        && run.config.arrivals().isEmpty()
        && run.usesPlainSgd()
        && Flags.WORKER_MOMENTUM.get(run.given) == 0;
  }

  private void chooseMomentum() {
    if (!run.isOpen(Flags.WORKER_MOMENTUM)
        || run.sendsDeltas()
        || optimizer.workerMomentum() > 0
        || Flags.ASSIGNMENT.unusual(run.given).isPresent()) {
      return;
    }
    String weaker = "workers keep no momentum, which leaves attackers more noise to hide in; ";
    Optional<String> ownMomentum =
        Stream.of("momentum", "adam-beta1").filter(name -> argument(name) > 0).findFirst();
    if (Flags.AUDIT.get(run.given) > 0) {
      run.warnings.add("--audit: " + weaker + "leave it out if workers may collude");
    } else if (ownMomentum.isPresent()) {
      // Two momenta in a row delay the updates so much that training oscillates
      run.warnings.add(
          "--optimizer %s has a momentum of its own, so %sset its %s to 0"
              .formatted(run.config.optimizer().name(), weaker, ownMomentum.get()));
    } else {
      // A worker that is seldom sampled must forget as much per step of the server
      double interval =
          run.config.arrivals().isPresent()
              ? 1
              : (double) run.config.population().workers() / run.config.rounds().participants();
      run.choose(
          Flags.WORKER_MOMENTUM, Math.round(100 * StrictMath.pow(MOMENTUM, interval)) / 100.0);
      if (run.usesPlainSgd() && run.config.hasOneServer() && run.config.arrivals().isEmpty()) {
        // It damps the oscillations of SGD's high rate. A site that cannot look ahead stays.
        run.choose(Flags.LOOK_AHEAD, "auto");
      }
    }
  }

  private double peak(long steps, StepSize size) {
    double peak = size.rate() * optimizerRate();
    Codec codec = run.codec();
    if (codec.packsSigns()) {
      return Math.min(peak, PER_WEIGHT);
    } else if (codec instanceof SparseCodec sparse) {
      // Scaling a few coordinates up lengthens the step by the root of that factor
      peak *= Math.min(1, 3 / Math.sqrt(sparse.scale(1 << 20)));
    }
    if (run.sendsDeltas()) {
      return peak;
    } else if (run.isPrivate()) {
      return peak < 1 ? Math.min(peak, privateRate(steps)) : privateRate(steps);
    }

    run.choose(Flags.WORKER_CLIP, FallingRate.text(clip(size)));
    double own = Flags.WORKER_CLIP.get(run.given.with(run.chosen()));
    return peak * (own > 0 ? Doubles.constrainToRange(clip(size) / own, CAUTIOUS, 1) : CAUTIOUS);
  }

  /** Returns the first guess of a constant rate, for updates that nothing may clip. */
  double constantGuess() {
    double known = knownOptimizerRate();
    double unit = known > 0 ? known : PER_WEIGHT;
    if (run.codec().packsSigns()) {
      unit = Math.min(unit, PER_WEIGHT);
    }
    double guess;
    if (run.sendsDeltas()) {
      guess = unit;
    } else if (run.isPrivate()) {
      // A falling rate has half its peak on average
      double peak = privateRate(run.lastStep(0));
      guess = (unit < 1 ? Math.min(unit, peak) : peak) / 2;
    } else {
      guess = unit * (run.isRegression() && run.usesPlainSgd() ? OF_REGRESSION : CAUTIOUS);
    }
    return Math.min(guess, maxRateUnderDecay());
  }

  private double optimizerRate() {
    double rate = knownOptimizerRate();
    if (rate <= 0) {
      throw Flags.LEARNING_RATE.refusal(
          "missing; no rate is known for --optimizer %s, so give its peak, like --lr 0.01"
              .formatted(run.config.optimizer()));
    }
    return rate;
  }

  /**
   * The rate at which the optimizer's steps are about as long as plain SGD's at rate 1; 0 if the
   * optimizer is unknown.
   */
  private double knownOptimizerRate() {
    String name = run.registry.describe(Optimizer.KIND, run.config.optimizer().name()).name();
    double rate =
        switch (name) {
          case "sgd", "sgdw", "distsgd", "adadelta" -> 1;
          case "momentum" -> 1 - argument("momentum");
          case "adagrad" -> 0.3;
          case "adam" -> Math.min(1, PER_WEIGHT + argument("opt-epsilon"));
          case "rmsprop" ->
              Math.min(1, PER_WEIGHT + Math.sqrt(argument("opt-epsilon")))
                  * (1 - argument("momentum"));
          case "signsgd", "signum" -> PER_WEIGHT;
          default -> 0;
        };
    return rate / optimizer.rateFactor(run.config.rounds().participants());
  }

  /** A numeric argument of the optimizer; 0 if it has none of that name. */
  private double argument(String name) {
    PluginSpec complete =
        PluginTree.spec(
            new PluginTree(run.registry)
                .toJson(Flags.OPTIMIZER.name(), run.config.optimizer())
                .getAsJsonObject());
    return Optional.ofNullable(complete.args().get(name)).map(Doubles::tryParse).orElse(0.0);
  }

  /** Each example's gradient is clipped already. The squares of a falling rate sum to steps / 3. */
  private double privateRate(long steps) {
    PrivacyRequest privacy = Flags.PRIVACY.get(run.given);
    int divisor = run.given.integer(Flags.BATCH_SIZE.name(), run.experiment().batchSize(), 1);
    double noise =
        privacy.noise()
            / divisor
            * Math.sqrt(Math.max(1, steps) / 3.0 / run.config.rounds().participants());
    // A private run cannot try whether a high rate kills a deep net, or erases pretrained weights
    double maxRate =
        run.bringsOwnWeights() || run.weights().size() > 4
            ? 1
            : run.isLinear() ? 5 : StepSize.UNIT_RATE;
    return Math.min(maxRate, MOST_NOISE / noise) / privacy.clip();
  }

  private double clip(StepSize size) {
    return rounded(LabelScale.gradientUnit(run) * size.widening());
  }
}
