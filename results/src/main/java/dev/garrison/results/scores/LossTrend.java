package dev.garrison.results.scores;

import com.google.common.math.StatsAccumulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Tells whether a run ended while it was still learning, in constant memory. Any thread. */
public final class LossTrend {
  private static final int BUCKETS = 64;
  private static final int LEAST_STEPS = 40;

  /** The least fall that counts, as a share of the loss before it. */
  private static final double LEAST_FALL = 0.03;

  /** The same as a share of the first steps' loss: on separable data, a tiny loss falls forever. */
  private static final double LEAST_GAIN = 0.005;

  private static final double STANDARD_ERRORS = 3;

  /** The training losses in order, {@link #width} to a bucket. */
  private final List<StatsAccumulator> buckets = new ArrayList<>();

  private long width = 1;
  private long steps;
  private double leastTestLoss = Double.POSITIVE_INFINITY;
  private boolean testLossRose;

  /** Adds the training loss of the next step, unless it is not finite. */
  public synchronized void step(double loss) {
    if (!Double.isFinite(loss)) {
      return;
    }
    if (steps == width * BUCKETS) {
      for (int k = 0; k < BUCKETS / 2; k++) {
        buckets.get(k).addAll(buckets.remove(k + 1));
      }
      width *= 2;
    }
    if (steps++ % width == 0) {
      buckets.add(new StatsAccumulator());
    }
    buckets.get(buckets.size() - 1).add(loss);
  }

  /** Adds the test loss of the next evaluation. */
  public synchronized void evaluated(double loss) {
    testLossRose = loss > leastTestLoss;
    leastTestLoss = Math.min(leastTestLoss, loss);
  }

  /**
   * The same, but advises a larger rate only if the rate is constant. Under a schedule, the loss
   * also falls because the rate does, and a larger one may ruin the model.
   */
  public synchronized Optional<String> note(boolean constantRate) {
    if (steps < LEAST_STEPS || testLossRose) {
      return Optional.empty();
    }
    StatsAccumulator before = quarter(2);
    StatsAccumulator last = quarter(3);
    double fall = before.mean() - last.mean();
    double error =
        Math.sqrt(before.sampleVariance() / before.count() + last.sampleVariance() / last.count());
    boolean falling =
        before.mean() > 0
            && fall > LEAST_FALL * before.mean()
            && fall > LEAST_GAIN * buckets.get(0).mean()
            && fall > STANDARD_ERRORS * error;
    return falling
        ? Optional.of(
            "the training loss was still falling at the end, by %s%% in the last quarter of the steps; more steps%s may give a better model"
                .formatted(
                    Math.round(100 * fall / before.mean()),
                    constantRate ? " or a larger --lr" : ""))
        : Optional.empty();
  }

  /** Returns the mean loss of the last quarter of the steps, or empty if they are too few. */
  public synchronized OptionalDouble finalLoss() {
    return steps < LEAST_STEPS ? OptionalDouble.empty() : OptionalDouble.of(quarter(3).mean());
  }

  private StatsAccumulator quarter(int number) {
    StatsAccumulator all = new StatsAccumulator();
    buckets
        .subList(buckets.size() * number / 4, buckets.size() * (number + 1) / 4)
        .forEach(all::addAll);
    return all;
  }
}
