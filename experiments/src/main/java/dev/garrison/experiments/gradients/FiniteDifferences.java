package dev.garrison.experiments.gradients;

import com.google.common.collect.Iterables;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Compares a gradient with differences of its loss, at one point. Rounding and kinks disturb such
 * differences, so they count against the gradient only if they agree among themselves on both sides
 * and at three step sizes. Not thread-safe.
 */
public final class FiniteDifferences {
  /** The relative error of a slope that is accepted. */
  private static final double TOLERANCE = 0.03;

  /** The smallest relative change of the loss that is not rounding: about a hundred ulps. */
  private static final double RESOLUTION = 1e-5;

  /** The relative change of the loss at which the first step aims. */
  private static final double FIRST_CHANGE = 0.01;

  /** The longest step, as the root mean square of the weights' changes. */
  private static final double MAX_STEP = 0.02;

  private static final int MAX_STEPS = 10;
  private static final int AGREEING_STEPS = 3;

  private final ToDoubleFunction<float[]> loss;
  private final float[] point;
  private final float[] gradient;
  private final double centre;
  private final Seed seed;

  /** Keeps the arrays, and does not modify them. */
  public FiniteDifferences(
      ToDoubleFunction<float[]> loss, float[] point, float[] gradient, Seed seed) {
    this.loss = loss;
    this.point = point;
    this.gradient = gradient;
    this.seed = seed;
    centre = loss.applyAsDouble(point);
  }

  /**
   * Returns whether the differences contradict a range of the gradient. The gradient's own
   * direction gives the clearest signal, but only a random one shows missing components.
   */
  public boolean contradicts(int from, int to) {
    SplittableRandom random = seed.derive("direction", from).random();
    return contradictsAlong(from, IntStream.range(from, to).mapToDouble(k -> gradient[k]).toArray())
        || contradictsAlong(
            from, IntStream.range(from, to).mapToDouble(k -> random.nextDouble() - 0.5).toArray());
  }

  private boolean contradictsAlong(int from, double[] direction) {
    double squares = 0;
    double claimed = 0;
    for (int k = 0; k < direction.length; k++) {
      squares += direction[k] * direction[k];
      claimed += direction[k] * gradient[from + k];
    }
    if (squares == 0 || !Double.isFinite(claimed)) {
      return false;
    }
    double scale = Math.max(1, Math.abs(centre));
    double step =
        Math.min(
            MAX_STEP / Math.sqrt(squares / direction.length),
            FIRST_CHANGE * scale / Math.abs(claimed));
    List<Double> errors = new ArrayList<>();
    double kink = 0;
    for (int count = 0; count < MAX_STEPS; count++, step /= 2) {
      double right = slopeError(from, direction, step);
      double left = slopeError(from, direction, -step);
      double error = (right + left) / 2;
      if (Math.abs(error) <= TOLERANCE * Math.abs(claimed)) {
        return false;
      } else if (Math.abs(error) * step < RESOLUTION * scale) {
        break;
      }
      errors.add(error);
      kink = Math.abs(right - left);
    }
    if (errors.size() < AGREEING_STEPS) {
      return false;
    }
    double last = Iterables.getLast(errors);
    return kink < Math.abs(last) / 2
        && errors.stream()
            .skip((long) errors.size() - AGREEING_STEPS)
            .allMatch(error -> Math.abs(error - last) < Math.abs(last) / 5);
  }

  /** Returns the measured slope less the claimed one, over a step as it is after rounding. */
  private double slopeError(int from, double[] direction, double step) {
    float[] moved = point.clone();
    double expected = centre;
    for (int k = from; k < from + direction.length; k++) {
      moved[k] = (float) (point[k] + step * direction[k - from]);
      expected += ((double) moved[k] - point[k]) * gradient[k];
    }
    return (loss.applyAsDouble(moved) - expected) / step;
  }
}
