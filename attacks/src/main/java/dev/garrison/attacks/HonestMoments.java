package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
import java.util.function.IntFunction;

/**
 * Rows made from the coordinate-wise mean μ and standard deviation σ of the honest rows: the form
 * {@code a·μ + c·σ} that most forged gradients of the literature have.
 *
 * <p>Shapes: h honest rows and b forged rows of length d; all forged rows are the same.
 *
 * <p>Formula, per coordinate: {@code μ = (1/h) Σ x_i}, {@code σ = sqrt((1/h) Σ (x_i − μ)²)}, the
 * population's standard deviation (divided by h, not by h − 1; 0 for one honest row).
 *
 * <p>Sums are in double, row by row in worker order and in two passes, so honest values up to the
 * largest float overflow neither μ nor σ; only the forged value itself may, to an infinity. A
 * non-finite honest value, as a diverging model gives, propagates: NaN gives NaN, an infinity gives
 * an infinite μ and a NaN σ.
 *
 * <p>Reads the honest rows only. Runs in the caller's fork-join pool, or in the common one, with
 * the same bits for every number of threads; one call at a time. Scratch is kept and its size does
 * not depend on d. Cost: O(hd), one read of the honest rows from memory.
 */
final class HonestMoments {
  /** Columns at a time: three doubles each stay in the first-level cache. */
  private static final int BLOCK = 1024;

  private static final ThreadLocal<Strip> STRIP = ThreadLocal.withInitial(Strip::new);

  private static final Term OF_MEAN = Term.number(0);
  private static final Term OF_DEVIATION = Term.number(1);

  /** For h honest rows, a·μ. */
  private static final IntFunction<Formula> OF_ROWS_WITHOUT_DEVIATION =
      RowArithmetic.byCount(
          h -> Formula.of(OF_MEAN.times(mean(h))).withLoop(HonestMoments::ofRows));

  /** For h honest rows, a·μ + c·σ. */
  private static final IntFunction<Formula> OF_ROWS =
      RowArithmetic.byCount(
          h -> Formula.of(combined(mean(h), deviation(h))).withLoop(HonestMoments::ofRows));

  /** For h honest rows, μ and σ. */
  private static final IntFunction<Formula> BOTH =
      RowArithmetic.byCount(h -> Formula.of(mean(h), deviation(h)).withLoop(HonestMoments::both));

  /** For μ and σ, a·μ. */
  private static final Formula OF_MOMENTS_WITHOUT_DEVIATION =
      Formula.of(OF_MEAN.times(Term.row(0).wide())).withLoop(HonestMoments::ofMoments);

  /** For μ and σ, a·μ + c·σ. */
  private static final Formula OF_MOMENTS =
      Formula.of(combined(Term.row(0).wide(), Term.row(1).wide()))
          .withLoop(HonestMoments::ofMoments);

  private HonestMoments() {}

  private static Term mean(int h) {
    return Term.sum(Term.rows(h).stream().map(Term::wide).toList()).over(Term.constant(h));
  }

  private static Term deviation(int h) {
    Term mean = mean(h);
    Term squares = Term.sum(Term.rows(h).stream().map(row -> row.minus(mean).squared()).toList());
    return squares.over(Term.constant(h)).sqrt();
  }

  private static Term combined(Term mean, Term deviation) {
    return OF_MEAN.times(mean).plus(OF_DEVIATION.times(deviation));
  }

  /**
   * Fills every forged row with {@code ofMean·μ + ofDeviation·σ}, rounded to float once.
   *
   * @param ofDeviation 0 for rows without σ, which is then not computed
   */
  static void combine(Proposals honest, double ofMean, double ofDeviation, Row... forged) {
    Formula formula =
        (ofDeviation == 0 ? OF_ROWS_WITHOUT_DEVIATION : OF_ROWS).apply(honest.count());
    double[] factors = {ofMean, ofDeviation};
    ForgedRows.evaluate(honest.space(), formula, factors, honest.handles(), forged);
  }

  /** The same from moments that were rounded before. */
  static void combine(double ofMean, Row mean, double ofDeviation, Row deviation, Row... forged) {
    double[] factors = {ofMean, ofDeviation};
    if (ofDeviation == 0) {
      Row[] rows = {mean};
      ForgedRows.evaluate(mean.space(), OF_MOMENTS_WITHOUT_DEVIATION, factors, rows, forged);
    } else {
      ForgedRows.evaluate(mean.space(), OF_MOMENTS, factors, new Row[] {mean, deviation}, forged);
    }
  }

  /** Returns the formula that gives μ and σ of h honest rows. */
  static Formula meanAndDeviation(int h) {
    return BOTH.apply(h);
  }

  private static void ofRows(double[] factors, float[][] rows, float[][] out, int from, int to) {
    Strip strip = Strip.before(from);
    while (strip.advance(to)) {
      strip.mean(rows);
      if (factors[1] != 0) {
        strip.deviation(rows);
      }
      strip.combine(factors[0], factors[1], out[0]);
    }
  }

  private static void ofMoments(double[] factors, float[][] rows, float[][] out, int from, int to) {
    Strip strip = Strip.before(from);
    while (strip.advance(to)) {
      Vectors.widen(rows[0], strip.from, strip.mean, strip.columns);
      if (factors[1] != 0) {
        Vectors.widen(rows[1], strip.from, strip.deviation, strip.columns);
      }
      strip.combine(factors[0], factors[1], out[0]);
    }
  }

  private static void both(double[] unused, float[][] rows, float[][] out, int from, int to) {
    Strip strip = Strip.before(from);
    while (strip.advance(to)) {
      strip.mean(rows);
      strip.deviation(rows);
      Vectors.narrow(strip.mean, out[0], strip.from, strip.columns);
      strip.combine(0, 1, out[1]);
    }
  }

  /** A few columns in double. The JIT makes vectors of loops that mix no floats in. */
  private static final class Strip {
    final double[] mean = new double[BLOCK];
    final double[] deviation = new double[BLOCK];
    final double[] row = new double[BLOCK];
    int from;
    int columns;

    /** Returns this thread's strip, which {@link #advance} then moves to a column. */
    static Strip before(int column) {
      Strip strip = STRIP.get();
      strip.from = column;
      strip.columns = 0;
      return strip;
    }

    /** Moves to the next columns before an end, and returns whether there are any. */
    boolean advance(int end) {
      from += columns;
      columns = Math.min(BLOCK, end - from);
      return columns > 0;
    }

    void mean(float[][] honest) {
      int h = honest.length;
      Vectors.sumWide(honest, from, columns, mean);
      for (int j = 0; j < columns; j++) {
        mean[j] /= h;
      }
    }

    void deviation(float[][] honest) {
      int h = honest.length;
      Vectors.sumSquaresWide(honest, from, columns, mean, deviation);
      for (int j = 0; j < columns; j++) {
        deviation[j] = Math.sqrt(deviation[j] / h);
      }
    }

    void combine(double ofMean, double ofDeviation, float[] out) {
      if (ofDeviation == 0) {
        for (int j = 0; j < columns; j++) {
          row[j] = ofMean * mean[j];
        }
      } else {
        for (int j = 0; j < columns; j++) {
          row[j] = ofMean * mean[j] + ofDeviation * deviation[j];
        }
      }
      Vectors.narrow(row, out, from, columns);
    }
  }
}
