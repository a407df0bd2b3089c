package dev.garrison.attacks;

import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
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
  private final Projections products = new Projections();
  private final Map<Double, Double> shifts = new HashMap<>();
  private final OwnRows own = new OwnRows();
  private Row direction;
  private double meanPosition;

  /** Prepares a step, and forgets the earlier trials. */
  void prepare(DefenceSearch.Line line, HonestSpread spread) {
    direction = own.get(0, spread.meanRow());
    line.write(1, spread, direction);
    RowArithmetic.add(-1, spread.meanRow(), direction);
    meanPosition = position(spread.meanRow());
    shifts.clear();
  }

  /** Records the result of the trial x; empty if it did no harm. */
  void record(double x, Optional<Row> result) {
    shifts.put(x, result.map(row -> Math.abs(position(row) - meanPosition)).orElse(0.0));
  }

  /** Returns the shift in the latest trial of x, in an arbitrary unit; 0 if there was none. */
  double at(double x) {
    return shifts.getOrDefault(x, 0.0);
  }

  private double position(Row row) {
    products.compute(new Row[] {row}, direction, Optional.empty());
    return products.product(0);
  }
}
