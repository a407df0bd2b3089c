package dev.garrison.runner.recommendation;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.schema.TableInputs;

/**
 * The size of SGD's steps, fitted to the scale of a model's gradients. After a change here, run
 * examples/recommendation/default.json. Immutable.
 *
 * @param rate the peak learning rate
 * @param threshold the norm to which the server clips each worker's momentum; 0 if workers must
 *     clip
 * @param decay the weight decay, which pulls back what an attacker adds up over a long run
 */
record StepSize(double rate, double threshold, double decay) {
  /** The peak rate for gradients of norm 1. */
  static final double UNIT_RATE = 3;

  /** A momentum of pure noise has about this share of the gradients' norm. */
  static final double MOMENTUM_SHARE = 0.2;

  /** The lower bound on the measured norm, which bounds the rate. */
  private static final double MIN_NORM = 0.1;

  /** The rates that are tried in turn if the formula's rate kills a net's units. */
  private static final ImmutableList<Double> LOWER_RATES = ImmutableList.of(1.0, 0.3, 0.1);

  private static final int TRIAL_STEPS = 20;

  /** A net that keeps a smaller share of its nonzero gradient values in a trial is dying. */
  private static final double MIN_ACTIVE_SHARE = 0.45;

  /** The threshold at a rate of 1 or less, which leaves room for gradients that grow. */
  private static final double CAUTIOUS_THRESHOLD = 0.3;

  /** Sites have not joined yet, and the sizes of shards are claims, so this size is assumed. */
  private static final long ASSUMED_ROWS_PER_WORKER = 1000;

  /** Fits the steps to a run of a length, which is 0 if the run has no end. */
  static StepSize of(Choices run, long steps) {
    return GradientProbe.with(run, probe -> measured(run, probe, steps))
        .orElseGet(() -> assumed(run));
  }

  private static StepSize measured(Choices run, GradientProbe probe, long steps) {
    GradientProbe.Measurement first = probe.initial();
    double unit = LabelScale.gradientUnit(run);
    int classes = run.experiment().train().shape().classes();
    if (run.bringsOwnWeights() && first.loss() < 0.7 * StrictMath.log(classes)) {
      run.notes.add(
          "the model seems to be trained already, so it gets a low rate and no weight decay");
      return new StepSize(RateChoice.CAUTIOUS, CAUTIOUS_THRESHOLD, 0);
    }
    // The median batch of a regression has none of the rare, large labels that decide its mean
    double relative = first.norm() / unit * (run.isRegression() ? 2 : 1);
    double norm = relative < 1 ? Math.max(MIN_NORM, relative) : 1;
    StepSize size = new StepSize(UNIT_RATE / norm, MOMENTUM_SHARE * norm * unit, decay(run, norm));
    int trialSteps = (int) (steps > 0 ? Math.min(TRIAL_STEPS, steps / 2) : TRIAL_STEPS);
    if (run.givenPeak().isPresent()) {
      return size;
    } else if (run.isLinear()) {
      // Small inputs need large weights, and a linear model has no units that long steps could kill
      StepSize longer = size.withRate(size.rate / norm);
      return norm < 0.8
              && probe.after(longer, trialSteps).loss() < 0.9 * probe.after(size, trialSteps).loss()
          ? longer
          : size;
    }
    for (double rate : LOWER_RATES) {
      if (probe.after(size, trialSteps).active() >= MIN_ACTIVE_SHARE * first.active()) {
        break;
      }
      size = new StepSize(rate, CAUTIOUS_THRESHOLD * unit, size.decay);
    }
    if (size.rate == 1 && norm < 1) {
      // A fragile net with faint gradients learns less reliably with decay or clipped momenta
      size = new StepSize(1, 0, 0);
      run.warnings.add(
          "this net is too fragile for weight decay, so an attacker's errors can add up in a long run; standardize its inputs, or use fewer layers");
    } else if (size.rate < UNIT_RATE) {
      run.notes.add(
          "a higher rate deactivated most of the net's units in a short trial; standardized inputs or fewer layers may give a better model");
    }
    return size;
  }

  /** Too much decay harms more than too little, so only standardized tables get the full one. */
  private static StepSize assumed(Choices run) {
    boolean table = run.experiment().schema().inputs() instanceof TableInputs;
    run.notes.add(
        "the server cannot measure this model's gradients, so the rate is a cautious guess; "
            + (run.lacksServerData() ? "give it --test-data, or " : "")
            + "try a higher --lr if the model learns slowly");
    return new StepSize(
        run.isLinear() ? UNIT_RATE : 1,
        (run.isLinear() ? MOMENTUM_SHARE : CAUTIOUS_THRESHOLD) * LabelScale.gradientUnit(run),
        run.bringsOwnWeights() ? 0 : decay(run, table ? 1 : 0.3));
  }

  private static double decay(Choices run, double norm) {
    long rows =
        run.mayReadData()
            ? run.experiment().train().size()
            : ASSUMED_ROWS_PER_WORKER * run.config.population().workers();
    return norm * norm * Math.min(0.1, 0.002 + 12.0 / rows) * LabelScale.decayFactor(run);
  }

  /**
   * Returns the steps for the user's peak rate. A low rate may be meant for long gradients, so the
   * threshold rises, but less than the rate falls. At a high rate, the decay of each step stays the
   * same.
   */
  StepSize withRate(double peak) {
    double ratio = rate / Math.max(1e-9, peak);
    return new StepSize(
        peak, threshold * Math.sqrt(Math.max(1, ratio)), decay * Math.min(1, ratio));
  }
}
