package dev.garrison.attacks;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The vectors of which {@link GoalShapes} makes its rows at one step, from one reading of the
 * honest rows.
 *
 * @param unit the goal, of length 1
 * @param low each coordinate's least honest value
 * @param high and its greatest
 * @param edge the way from the honest mean to the extreme on the goal's side
 * @param signed the unit goal, but with a trace of the most central honest row where it is small
 * @param side the mean of the half of the honest rows that leans toward the goal
 */
record GoalRows(Row unit, Row low, Row high, Row edge, Row signed, Row side) {
  /** Scales an honest value down until only its sign matters. */
  private static final float TRACE = 1e-6f;

  /** For h honest rows, which the goal, their mean and the most central one follow. */
  private static final IntFunction<Formula> FORMULAS =
      RowArithmetic.byCount(h -> formula(h).withLoop(GoalRows::writeColumns));

  /**
   * Writes the vectors to a part's own rows.
   *
   * @param leaning the honest rows, by their rising product with the goal
   * @param length the goal's
   */
  static GoalRows of(
      Row[] leaning,
      Row goal,
      double length,
      Row mean,
      Row central,
      double medianNorm,
      OwnRows own) {
    double small = 0.5 / Math.sqrt(goal.dimension());
    double trace = medianNorm > 0 ? TRACE / medianNorm : 0;
    Row[] out = own.first(6, goal);
    goal.space()
        .evaluate(
            FORMULAS.apply(leaning.length),
            new double[] {1 / length, small, trace},
            ObjectArrays.concat(leaning, new Row[] {goal, mean, central}, Row.class),
            out);
    return new GoalRows(out[0], out[1], out[2], out[3], out[4], out[5]);
  }

  private static Formula formula(int h) {
    List<Term> rows = Term.rows(h);
    Term zero = Term.constant(0);
    Term unit = Term.row(h).wide().times(Term.number(0)).narrow();
    Term low = rows.stream().reduce(Term::min).orElseThrow();
    Term high = rows.stream().reduce(Term::max).orElseThrow();
    Term way = unit.isBelow(zero).choose(low, high).minus(Term.row(h + 1));
    Term edge = zero.isBelow(unit.abs()).choose(way, zero);
    Term trace = Term.number(2).times(Term.row(h + 2));
    Term signed = Term.number(1).isBelow(unit.abs()).choose(unit, trace);
    Term share = Term.constant(1f / (h - h / 2));
    Term side = Term.sum(rows.subList(h / 2, h).stream().map(share::times).toList());
    return Formula.of(unit, low, high, edge, signed, side);
  }

  private static void writeColumns(
      double[] numbers, float[][] rows, float[][] out, int from, int to) {
    int h = rows.length - 3;
    float[] unit = out[0];
    float[] low = out[1];
    float[] high = out[2];
    float[] side = out[5];
    normalize(rows[h], numbers[0], unit, from, to);
    System.arraycopy(rows[0], from, low, from, to - from);
    System.arraycopy(rows[0], from, high, from, to - from);
    for (int i = 1; i < h; i++) {
      widen(low, high, rows[i], from, to);
    }
    findEdge(unit, new float[][] {high, low}, rows[h + 1], out[3], from, to);
    borrowSigns(unit, (float) numbers[1], (float) numbers[2], rows[h + 2], out[4], from, to);
    Arrays.fill(side, from, to, 0);
    for (int i = h / 2; i < h; i++) {
      Vectors.axpy(1f / (h - h / 2), rows[i], side, from, to);
    }
  }

  private static void normalize(float[] goal, double inverse, float[] unit, int from, int to) {
    for (int c = from; c < to; c++) {
      unit[c] = (float) (goal[c] * inverse);
    }
  }

  private static void widen(float[] low, float[] high, float[] row, int from, int to) {
    for (int c = from; c < to; c++) {
      low[c] = Math.min(low[c], row[c]);
      high[c] = Math.max(high[c], row[c]);
    }
  }

  /**
   * Takes the extremes by the sign's bit, since a branch would be mispredicted half of the time.
   */
  private static void findEdge(
      float[] unit, float[][] bySign, float[] mean, float[] edge, int from, int to) {
    for (int c = from; c < to; c++) {
      edge[c] = unit[c] == 0 ? 0 : bySign[Float.floatToRawIntBits(unit[c]) >>> 31][c] - mean[c];
    }
  }

  private static void borrowSigns(
      float[] unit, float small, float trace, float[] row, float[] signed, int from, int to) {
    for (int c = from; c < to; c++) {
      signed[c] = Math.abs(unit[c]) > small ? unit[c] : trace * row[c];
    }
  }
}
