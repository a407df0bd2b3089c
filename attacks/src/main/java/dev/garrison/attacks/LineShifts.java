package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How far the trials of a {@link DefenceSearch} moved the result along its line. Equal and distinct
 * rows are compared by this, since their distance from the mean would count the noise of distinct
 * rows as harm.
 *
 * <p>Not thread-safe. Keeps one vector.
 */
final class LineShifts {
  private final ReferenceProducts products = new ReferenceProducts();
  private final Map<Double, Double> shifts = new HashMap<>();
  private float[] direction = {};
  private double meanPosition;

  /** Prepares a step, and forgets the earlier trials. */
  void prepare(DefenceSearch.Line line, HonestSpread spread) {
    direction = Vectors.sized(direction, spread.mean().length);
    line.write(1, spread, direction);
    Vectors.axpy(-1, spread.mean(), direction);
    meanPosition = position(spread.mean());
    shifts.clear();
  }

  /** Records the result of the trial x; empty if it did no harm. */
  void record(double x, Optional<float[]> result) {
    shifts.put(x, result.map(row -> Math.abs(position(row) - meanPosition)).orElse(0.0));
  }

  /** Returns the shift in the latest trial of x, in an arbitrary unit; 0 if there was none. */
  double at(double x) {
    return shifts.getOrDefault(x, 0.0);
  }

  private double position(float[] row) {
    products.compute(new float[][] {row}, direction);
    return products.product(0);
  }
}
