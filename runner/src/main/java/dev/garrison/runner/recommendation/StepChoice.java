package dev.garrison.runner.recommendation;

import com.google.common.collect.Iterables;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.experiments.Weight;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.options.internal.HostFlags;

/** Turns the fitted size of SGD's steps into the options for clipping and weight decay. */
final class StepChoice {
  private StepChoice() {}

  /**
   * Returns whether a run's steps are fitted. A private run may measure nothing outside its budget,
   * no member of an ensemble may affect another, and decay would erase initial weights.
   */
  static boolean appliesTo(Choices run) {
    return run.config.isServed()
        && run.config.optimizer().name().matches("sgdw?")
        && !run.isPrivate()
        && !run.sendsDeltas()
        && !run.codec().packsSigns()
        && !HostFlags.INIT_FROM.isGiven(run.given);
  }

  /** Returns whether the server clips, which suits only the recommended momentum and chain. */
  private static boolean clipsAtServer(Choices run) {
    return run.isOpen(Flags.WORKER_CLIP)
        && run.isOpen(Flags.PRE_AGGREGATORS)
        && Flags.WORKER_MOMENTUM.get(run.given.with(run.chosen())) == RateChoice.MOMENTUM
        && run.config.hasOneServer()
        && run.config.arrivals().isEmpty()
        && !(run.codec() instanceof SparseCodec)
        && HostFlags.UDP_FILL.find(run.given).filter("nan"::equals).isEmpty();
  }

  /** Warns that a whole schedule of the user's leaves SGD without the fitted weight decay. */
  static void warnOfOwnSchedule(Choices run) {
    if (appliesTo(run) && run.isOpen(Flags.OPTIMIZER)) {
      run.warnings.add(
          "--learning-rate: with a schedule of your own, the defence chooses no clipping and no weight decay, so an attacker's errors can add up; give only the peak, as in --lr 0.3, or add --optimizer sgdw");
    }
  }

  /** Chooses the decay and any clipping at the server, and returns the peak rate. */
  static double make(Choices run, long steps, double maxRate) {
    StepSize fitted = StepSize.of(run, steps);
    StepSize size = run.givenPeak().map(fitted::withRate).orElse(fitted);
    if (size.decay() > 0 && run.isOpen(Flags.OPTIMIZER)) {
      // Decay of the output biases would inflate the probability of a rare class
      Weight last = Iterables.getLast(run.weights());
      boolean isBias =
          run.weights().size() > 1
              && last.size() == Math.max(1, run.experiment().train().shape().classes());
      run.choose(
          Flags.OPTIMIZER,
          "sgdw,weight-decay:%s,undecayed:%s"
              .formatted(FallingRate.roundedText(size.decay()), isBias ? last.size() : 0));
      if (run.bringsOwnWeights() && run.givenPeak().isEmpty()) {
        run.notes.add(
            "this rate and weight decay suit a new model; for pretrained weights, give --optimizer sgd and a low --lr");
      }
    }
    if (size.threshold() > 0 && clipsAtServer(run)) {
      if (run.givenPeak().isEmpty() && size.rate() > maxRate) {
        size = size.withRate(maxRate);
      }
      run.prependStage(ServerClipping.stage(size.threshold()));
      SpeedChoice.make(run, steps);
      return size.rate();
    }
    // Other updates have more delay or noise than the trial's
    return size.rate() > 1 ? size.rate() / StepSize.UNIT_RATE : size.rate();
  }
}
