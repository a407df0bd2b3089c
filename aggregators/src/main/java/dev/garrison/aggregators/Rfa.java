package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.KrumScores;
import dev.garrison.aggregators.kernels.CentreDistances;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.WeightedSums;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * A few steps towards the geometric median, as RFA publishes them.
 *
 * <p>Shapes: n rows of length d. Formula: z ← Σ β_i x_i / Σ β_i with β_i = w_i / max(ν, ‖x_i − z‖),
 * until Σ w_i ‖x_i − z‖ falls by less than 1e-6 of itself.
 *
 * <p>Requirement: n ≥ 2f + 1. From the mean, one far row carries the result away; only the start at
 * the medoid is robust. Ties: the lowest worker id. A row that is not finite is excluded and spends
 * one of the f; too few others give a {@link NotEnoughProposalsException}.
 *
 * <p>Inputs are not modified. One call at a time. Cost: one reading of the rows for each iteration,
 * and all distances for the medoid.
 *
 * <p>Paper: Pillutla et al. 2022, Robust Aggregation for Federated Learning, IEEE TSP.
 */
@Plugin(
    name = "rfa",
    summary = "a few smoothed steps towards the geometric median",
    paper = "Pillutla et al. 2022, Robust Aggregation for Federated Learning, IEEE TSP")
@Requires(perF = 2, plus = 1)
public final class Rfa implements Aggregator {
  /** The first point. */
  public enum Start {
    MEDOID,
    MEAN,
    ZERO
  }

  private static final double TOLERANCE = 1e-6;
  private final FiniteRows rows;
  private final CentreDistances distances = new CentreDistances();
  private final PairwiseDistances pairs = new PairwiseDistances();

  private final Start start;
  private final int iterations;
  private final double nu;

  /** ByzFL's geometric median is {@code start:zero,nu:0.1}. */
  public Rfa(
      Cohort cohort,
      Weights weights,
      @Arg(name = "start", value = "medoid", help = "first point; only the medoid is robust")
          Start start,
      @Arg(name = "iterations", value = "3", min = 1, help = "maximum number of iterations")
          int iterations,
      @Arg(name = "nu", value = "1e-6", min = 1e-30, help = "shorter distances count as this")
          double nu) {
    this.rows = new FiniteRows(Rfa.class, cohort, weights);
    this.start = start;
    this.iterations = iterations;
    this.nu = nu;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    begin(proposals, out);
    float[][] finite = rows.all();
    double[] shares = Weights.shares(rows.weights());
    double before = Double.POSITIVE_INFINITY;
    for (int k = 0; k < iterations; k++) {
      double objective = 0;
      double total = 0;
      double[] pulls = new double[finite.length];
      for (int i = 0; i < pulls.length; i++) {
        double distance = Math.sqrt(distances.squared(i));
        objective += shares[i] * distance;
        pulls[i] = shares[i] / Math.max(nu, distance);
        total += pulls[i];
      }
      if (before - objective < TOLERANCE * objective) {
        return;
      }
      before = objective;
      for (int i = 0; i < pulls.length; i++) {
        pulls[i] /= total;
      }
      if (k + 1 < iterations) {
        distances.computeToSum(pulls, finite, out);
      } else {
        WeightedSums.sum(pulls, finite, out);
      }
    }
  }

  /** Selects the finite rows, writes the first point, and measures their distances to it. */
  private void begin(Proposals proposals, float[] out) {
    switch (start) {
      case MEDOID -> {
        proposals.measure(pairs);
        rows.select(proposals, pairs::isFinite);
        leave(medoid(rows.weights()), rows.all(), Weights.shares(rows.weights()), out);
        distances.compute(rows.all(), out);
      }
      case MEAN -> {
        rows.selectFinite(proposals);
        distances.computeToSum(Weights.shares(rows.weights()), rows.all(), out);
      }
      case ZERO -> {
        Arrays.fill(out, 0);
        distances.compute(proposals.rows(), out);
        rows.select(proposals, i -> !Double.isNaN(distances.squared(i)));
        if (rows.count() < proposals.count()) {
          distances.compute(rows.all(), out);
        }
      }
    }
  }

  /**
   * The row whose nearest majority is closest. A sum over all rows would drown in one huge
   * distance.
   */
  private float[] medoid(long[] weights) {
    return rows.row(
        KrumScores.least(
            IntStream.range(0, weights.length).mapToDouble(i -> reach(i, weights)).toArray(), 1)[
            0]);
  }

  private double reach(int row, long[] weights) {
    double[] squared =
        IntStream.range(0, weights.length)
            .mapToDouble(j -> pairs.squared(rows.index(row), rows.index(j)))
            .toArray();
    long wanted = Weights.sum(weights) / 2 + 1;
    double reach = 0;
    for (int j :
        IntStream.range(0, weights.length)
            .boxed()
            .sorted(Comparator.comparingDouble(k -> squared[k]))
            .toList()) {
      reach = wanted > 0 ? squared[j] : reach;
      wanted -= weights[j];
    }
    return reach;
  }

  /**
   * A smoothed step from a row would be as short as ν, so the first one is Vardi and Zhang's
   * (2000).
   */
  private void leave(float[] row, float[][] finite, double[] shares, float[] out) {
    distances.compute(finite, row);
    double[] pulls = new double[finite.length];
    double held = 0;
    for (int i = 0; i < pulls.length; i++) {
      double distance = Math.sqrt(distances.squared(i));
      if (distance > nu) {
        pulls[i] = shares[i] / distance;
      } else {
        held += shares[i];
      }
    }
    double total = Arrays.stream(pulls).sum();
    WeightedSums.sum(
        Arrays.stream(pulls).map(pull -> pull == 0 ? 0 : pull / total).toArray(), finite, out);
    distances.compute(new float[][] {out}, row);
    double stays = Math.min(1, held / (total * Math.sqrt(distances.squared(0))));
    for (int c = 0; c < out.length; c++) {
      out[c] = (float) (stays * row[c] + (1 - stays) * out[c]);
    }
  }
}
