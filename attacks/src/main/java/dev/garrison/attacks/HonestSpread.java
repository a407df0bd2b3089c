package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import java.util.BitSet;

/**
 * Coordinate-wise mean and standard deviation of the honest rows as vectors, each rounded to float
 * once, for attacks that use them several times at one step. See {@link HonestMoments}. The vectors
 * are reused from step to step; one thread at a time.
 */
final class HonestSpread {
  /** Whether μ and σ come to the heap, wherever the honest rows lie. */
  private final boolean keepsArrays;

  private Row mean = Row.of(new float[0]);
  private Row deviation = Row.of(new float[0]);

  /** Keeps μ and σ where the honest rows lie. */
  HonestSpread() {
    this(false);
  }

  private HonestSpread(boolean keepsArrays) {
    this.keepsArrays = keepsArrays;
  }

  /** Returns one for an attack that loops over arrays. A device sends only μ and σ for it. */
  static HonestSpread inArrays() {
    return new HonestSpread(true);
  }

  /** Takes μ and σ as they are given. */
  static HonestSpread of(float[] mean, float[] deviation) {
    HonestSpread spread = inArrays();
    spread.mean = Row.of(mean);
    spread.deviation = Row.of(deviation);
    return spread;
  }

  /** Reads the honest rows for their mean alone, and returns it. */
  Row computeMean(Proposals honest) {
    mean = fitted(mean, honest);
    HonestMoments.combine(honest, 1, 0, mean);
    return mean;
  }

  /** Reads the honest rows. */
  void compute(Proposals honest) {
    honest.space().evaluate(prepare(honest), new double[0], honest.handles(), mean, deviation);
  }

  /** The same as work on a block of the heap's columns. The vectors exist at once. */
  ColumnBlocks.Body computing(Proposals honest) {
    Formula formula = prepare(honest);
    float[][] rows = honest.rows();
    float[][] moments = Row.valuesOf(mean, deviation);
    double[] none = {};
    return (from, to, block) -> formula.run(none, rows, moments, from, to);
  }

  private Formula prepare(Proposals honest) {
    mean = fitted(mean, honest);
    deviation = fitted(deviation, honest);
    return HonestMoments.meanAndDeviation(honest.count());
  }

  private Row fitted(Row row, Proposals honest) {
    RowSpace space = keepsArrays ? RowSpace.heap() : honest.space();
    boolean fits = row.space() == space && row.dimension() == honest.dimension();
    return fits ? row : space.take(honest.dimension());
  }

  /** How many times ‖μ‖ the spread ‖σ‖ is; 1 where that is not a number above 0. */
  double relative() {
    double[] squared = mean.space().squaredNorms(mean, deviation);
    double times = Math.sqrt(squared[1] / squared[0]);
    return times > 0 && times < Double.POSITIVE_INFINITY ? times : 1;
  }

  /** μ; not to be written to. */
  Row meanRow() {
    return mean;
  }

  /** σ; not to be written to. */
  Row deviationRow() {
    return deviation;
  }

  /** μ as an array; not to be written to. */
  float[] mean() {
    return mean.values();
  }

  /** σ as an array; not to be written to. */
  float[] deviation() {
    return deviation.values();
  }

  /** Each row ← ofMean·μ + ofDeviation·σ, in double; without σ where its factor is 0. */
  void combine(double ofMean, double ofDeviation, Row... rows) {
    HonestMoments.combine(ofMean, mean, ofDeviation, deviation, rows);
  }

  /** Each row ← μ + t·direction, in double; the direction may be one of them. */
  void move(double t, Row direction, Row... rows) {
    HonestMoments.combine(1, mean, t, direction, rows);
  }

  /** Lowers σ to a limit at these coordinates. It must be {@link #inArrays}. */
  void limitDeviation(BitSet coordinates, float limit) {
    float[] values = deviation();
    coordinates.stream().forEach(c -> values[c] = Math.min(values[c], limit));
  }
}
