package dev.garrison.runner.recommendation;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.recommendation.GradientProbe.Measurement;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Trains a run's initial model for a few steps at the server, and returns its loss on held-out
 * rows. The loss is that of the mean weights of the trial's second half, which stand in for the end
 * of a falling rate. It is infinite if the net has died or diverged. Not thread-safe.
 */
final class RateTrial {
  /** A net that keeps a smaller share of its nonzero gradient values is dying. */
  private static final double MIN_ACTIVE_SHARE = 0.45;

  /** Gradients that have grown more are skipped, so that a user's code never sees an overflow. */
  private static final double MAX_GROWTH = 1000;

  /** Computes what a worker sends in a round. */
  private interface Worker {
    float[] propose(float[] weights, int worker, int round);
  }

  private final GradientProbe probe;
  private final int steps;
  private final Measurement initial;
  private final double minActive;

  /**
   * @param runSteps the gradients that each worker computes in the run; 0 if it has no end
   * @param maxSteps the length of a trial, unless that is over a quarter of the run
   */
  RateTrial(Choices run, GradientProbe probe, long runSteps, int maxSteps) {
    this.probe = probe;
    steps = (int) (runSteps > 0 ? Math.min(maxSteps, runSteps / 4) : maxSteps);
    initial = probe.score(probe.initialWeights(), steps);
    // A linear model has no units, and its gradient vanishes only where it has learnt
    minActive =
        run.isLinear() ? 0 : MIN_ACTIVE_SHARE * probe.score(probe.initialWeights(), 1).active();
  }

  /**
   * Returns a search among trials. Its margin is two standard errors of the initial loss, if the
   * examples' losses deviate by about their mean.
   */
  RateLadder ladder(IntToDoubleFunction lossOfRung) {
    double margin = 2 * Math.abs(initial.loss()) / Math.sqrt((double) probe.scoredExamples(steps));
    return new RateLadder(lossOfRung, initial.loss(), margin);
  }

  /**
   * Returns whether the initial weights fit the data already: their loss more than doubles if the
   * labels are exchanged between the examples, or in a trial at a new model's rate.
   */
  boolean startsFitted(double lossAsNewModel) {
    // New nets die too, so an infinite loss shows nothing
    return DoubleStream.of(lossAsNewModel, probe.lossWithWrongLabels(steps))
        .filter(Double::isFinite)
        .anyMatch(spoiled -> spoiled - initial.loss() > Math.abs(initial.loss()));
  }

  /** Tries SGD on the median of the workers' clipped momenta. */
  double withGradients(StepSize size) {
    float[][] momenta = new float[probe.workers()][probe.initialWeights().length];
    Worker worker =
        (weights, k, step) -> {
          Vectors.scale((float) RateChoice.MOMENTUM, momenta[k], momenta[k], 0, weights.length);
          add(1 - RateChoice.MOMENTUM, probe.gradient(weights, k, step), momenta[k]);
          return momenta[k];
        };
    Aggregator rule = medianAfter(PluginSpec.parse(ServerClipping.stage(size.threshold())));
    return train(steps, worker, rule, size.rate(), size.decay());
  }

  /** Tries rounds of local steps, after each of which the median of the deltas is applied. */
  double withLocalSteps(double rate, int localSteps) {
    int length = Math.max(1, Math.min(localSteps, steps));
    Worker worker =
        (weights, k, round) -> {
          float[] local = weights.clone();
          for (int step = round * length; step < (round + 1) * length; step++) {
            add(-rate, probe.gradient(local, k, step), local);
          }
          float[] delta = weights.clone();
          Vectors.axpy(-1, local, delta);
          return delta;
        };
    return train(steps / length, worker, medianAfter(), 1, 0);
  }

  private double train(int rounds, Worker worker, Aggregator rule, double rate, double decay) {
    float[] weights = probe.initialWeights();
    float[] mean = weights.clone();
    float[] update = new float[weights.length];
    int[] ids = IntStream.range(0, probe.workers()).toArray();
    float[][] rows = new float[ids.length][];
    for (int round = 0; round < rounds; round++) {
      int number = round;
      Arrays.setAll(rows, k -> worker.propose(weights, k, number));
      rule.aggregate(new Proposals(round, ids, rows), update);
      Vectors.axpy((float) decay, weights, update);
      Vectors.axpy((float) -rate, update, weights);
      updateMean(mean, weights, round, rounds);
    }
    boolean alive = probe.score(weights, 1).active() >= minActive;
    return alive ? probe.score(mean, steps).loss() : Double.POSITIVE_INFINITY;
  }

  /** The mean follows the weights in the first half of the steps, and averages them after that. */
  private static void updateMean(float[] mean, float[] weights, int step, int steps) {
    float share = 1f / Math.max(1, step + 1 - steps / 2);
    Vectors.scale(1 - share, mean, mean, 0, mean.length);
    Vectors.axpy(share, weights, mean);
  }

  private void add(double factor, float[] gradient, float[] sum) {
    if (probe.norm(gradient) < MAX_GROWTH * Math.max(1, initial.norm())) {
      Vectors.axpy((float) factor, gradient, sum);
    }
  }

  private Aggregator medianAfter(PluginSpec... stages) {
    RuleContext context = RuleContext.of(probe.workers(), probe.workers() / 2);
    return new Pipeline(
        context.preAggregators(List.of(stages)), context.rule(PluginSpec.of("median")));
  }
}
