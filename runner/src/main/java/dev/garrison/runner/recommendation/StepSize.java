package dev.garrison.runner.recommendation;

import com.google.common.primitives.Doubles;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.options.HostFlags;
import java.util.function.DoubleFunction;

/**
 * The size of SGD's steps. The norm of the model's gradients gives a first guess, and trials
 * correct it. After a change here, run examples/recommendation/default.json. Immutable.
 *
 * <p>The median norm g is limited to the range from 0.1 to 1. The first guess is the peak rate 3 /
 * g, the threshold 0.2 g, and the decay g² · min(0.1, 0.002 + 12 / rows).
 *
 * @param rate the peak learning rate
 * @param threshold the norm to which the server clips each worker's momentum; 0 if workers must
 *     clip
 * @param decay the weight decay, which pulls back what an attacker adds up over a long run
 * @param widening the factor by which the trials raised the threshold
 */
record StepSize(double rate, double threshold, double decay, double widening) {
  /** The peak rate for gradients of norm 1. */
  static final double UNIT_RATE = 3;

  /** A momentum of pure noise has about this share of the gradients' norm. */
  static final double MOMENTUM_SHARE = 0.2;

  /** The lower bound on the measured norm, which bounds the first guess. */
  private static final double MIN_NORM = 0.1;

  /** The threshold at a rate of 1 or less, which leaves room for gradients that grow. */
  private static final double CAUTIOUS_THRESHOLD = 0.3;

  /** The rung with the rate 0.1, where the search starts for weights that fit already. */
  private static final int CAUTIOUS_RUNG = -3;

  /** Sites have not joined yet, and the sizes of shards are claims, so this size is assumed. */
  private static final long ASSUMED_ROWS_PER_WORKER = 1000;

  /** Fits the steps to a run. */
  static StepSize of(Choices run) {
    StepSize size =
        GradientProbe.with(run, probe -> measured(run, probe)).orElseGet(() -> assumed(run));
    return run.givenPeak().map(peak -> size.withRate(peak).sparingOwnWeights(run)).orElse(size);
  }

  /** Returns the steps of a run that fits none, as a multiple of its optimizer's usual rate. */
  static StepSize unfitted(Choices run) {
    boolean keepsWeights = HostFlags.INIT_FROM.isGiven(run.given) && !run.sendsDeltas();
    return new StepSize(keepsWeights ? RateChoice.CAUTIOUS : 1, 0, 0, 1);
  }

  private static StepSize measured(Choices run, GradientProbe probe) {
    double unit = LabelScale.gradientUnit(run);
    // The median batch of a regression has none of the rare, large labels that decide its mean
    double relative = probe.initial().norm() / unit * (run.isRegression() ? 2 : 1);
    double norm = Doubles.constrainToRange(relative, MIN_NORM, 1);
    StepSize guess =
        new StepSize(UNIT_RATE / norm, MOMENTUM_SHARE * norm * unit, decay(run, norm), 1);
    if (run.givenPeak().isPresent()) {
      return guess;
    }
    DoubleFunction<StepSize> sizeAt =
        rung ->
            rung < 0
                ? cautious(run, RateLadder.factor(rung + 1), guess.decay).sparingOwnWeights(run)
                : guess.lengthened(RateLadder.factor(rung), relative);
    RateTrial trial =
        new RateTrial(
            run,
            probe,
            (copy, rung, steps) -> new RateChoice(copy).chooseSteps(sizeAt.apply(rung), steps));
    // A short trial shows only a part of what a long run at a high rate makes a model forget
    double rung = trial.search(0, CAUTIOUS_RUNG);
    if (rung == -1 && norm < 1 && trial.ruins(0)) {
      // A fragile net with faint gradients learns less reliably with decay or clipped momenta
      run.warnings.add(
          "this net is too fragile for weight decay, so an attacker's errors can add up in a long run; standardize its inputs, or use fewer layers");
      return new StepSize(1, 0, 0, 1);
    } else if (rung < 0) {
      run.notes.add(
          "the rate is lower than usual, since a higher one harmed the model or gained little in a short trial; trained weights need that, but a new net may do better with standardized inputs or fewer layers");
    }
    return sizeAt.apply(rung);
  }

  /** Too much decay harms more than too little, so only standardized tables get the full one. */
  private static StepSize assumed(Choices run) {
    run.notes.add(
        GradientProbe.isTooLarge(run)
            ? "the model is too large to measure its gradients, so the rate is a cautious guess; try a higher --lr if the model learns slowly"
            : "the server has no examples to measure the gradients on, so the rate is a cautious guess; give a server of sites --test-data, or try a higher --lr if the model learns slowly");
    boolean table = run.experiment().schema().inputs() instanceof TableInputs;
    double decay = decay(run, table ? 1 : 0.3);
    StepSize size =
        run.isLinear()
            ? new StepSize(UNIT_RATE, MOMENTUM_SHARE * LabelScale.gradientUnit(run), decay, 1)
            : cautious(run, 1, decay);
    return size.withRate(size.rate * unfitted(run).rate).sparingOwnWeights(run);
  }

  private static StepSize cautious(Choices run, double rate, double decay) {
    return new StepSize(rate, CAUTIOUS_THRESHOLD * LabelScale.gradientUnit(run), decay, 1);
  }

  private static double decay(Choices run, double norm) {
    long rows =
        run.mayReadData()
            ? run.experiment().train().size()
            : ASSUMED_ROWS_PER_WORKER * run.config.population().workers();
    return norm * norm * Math.min(0.1, 0.002 + 12.0 / rows) * LabelScale.decayFactor(run);
  }

  /** Drops the decay if the user has brought the weights, since it would erase what they know. */
  private StepSize sparingOwnWeights(Choices run) {
    return run.startsFromOwnWeights() ? new StepSize(rate, threshold, 0, widening) : this;
  }

  /**
   * Returns steps that are longer by a factor, with the same decay in each. The threshold rises
   * until it suits gradients of a norm, and then the rate does.
   */
  private StepSize lengthened(double factor, double gradientNorm) {
    double wider = Doubles.constrainToRange(gradientNorm, 1, factor);
    double faster = factor / wider;
    return new StepSize(rate * faster, threshold * wider, decay / faster, wider);
  }

  /**
   * Returns the steps for another peak rate. A low rate may be meant for long gradients, so the
   * threshold rises, but less than the rate falls. At a high rate, the decay of each step stays the
   * same.
   */
  StepSize withRate(double peak) {
    double ratio = rate / Math.max(1e-9, peak);
    return new StepSize(
        peak, threshold * Math.sqrt(Math.max(1, ratio)), decay * Math.min(1, ratio), widening);
  }
}
