package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.KrumScores;
import dev.garrison.aggregators.algorithms.MeanDistances;
import dev.garrison.aggregators.kernels.CentreDistances;
import dev.garrison.aggregators.kernels.Ranks;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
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
 * <p>Guarantee: from the medoid, the output is within 2Δ·n/(n − 2f) of the honest mean. From the
 * mean, there is none.
 *
 * <p>Inputs are not modified. One call at a time. Cost: one reading of the rows for each iteration.
 * From the medoid, all pairwise distances and one more reading; an iteration then reads the rows
 * only if those distances are too coarse for it.
 *
 * <p>Paper: Pillutla et al. 2022, Robust Aggregation for Federated Learning, IEEE TSP.
 */
@Plugin(
    name = "rfa",
    summary = "a few smoothed steps towards the geometric median",
    paper = "Pillutla et al. 2022, Robust Aggregation for Federated Learning, IEEE TSP")
@Requires(perF = 2, plus = 1)
@RotationEquivariant
public final class Rfa implements RowRule {
  /** The first point. */
  public enum Start {
    MEDOID,
    MEAN,
    ZERO
  }

  private static final double TOLERANCE = 1e-6;
  private final FiniteRows rows;
  private final StepDistances pairs = new StepDistances();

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
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    double[] squared = begin(proposals, out);
    double[] shares = Weights.shares(rows.weights());
    double[] point = {};
    double before = Double.POSITIVE_INFINITY;
    for (int k = 0; k < iterations; k++) {
      squared = k == 0 ? squared : squaredDistancesTo(point, out);
      double objective = 0;
      double total = 0;
      double[] pulls = new double[shares.length];
      for (int i = 0; i < pulls.length; i++) {
        double distance = Math.sqrt(squared[i]);
        objective += shares[i] * distance;
        pulls[i] = shares[i] / Math.max(nu, distance);
        total += pulls[i];
      }
      if (before - objective < TOLERANCE * objective) {
        break;
      }
      before = objective;
      for (int i = 0; i < pulls.length; i++) {
        pulls[i] /= total;
      }
      point = pulls;
    }
    rows.sum(point, out);
  }

  /** Selects the finite rows, and returns their squared distances to the first point. */
  private double[] begin(Proposals proposals, Row scratch) {
    return switch (start) {
      case MEDOID -> {
        pairs.measure(proposals);
        rows.select(proposals, pairs::isFinite);
        yield squaredDistancesTo(leave(medoid(rows.weights()), scratch), scratch);
      }
      case MEAN -> {
        rows.selectFinite(proposals);
        yield squaredDistancesTo(Weights.shares(rows.weights()), scratch);
      }
      case ZERO -> {
        Row[] all = proposals.handles();
        proposals.space().sum(new double[all.length], all, scratch);
        yield rows.selectBy(proposals, proposals.space().squaredDistances(all, scratch));
      }
    };
  }

  /** The point is given as weights of the finite rows. */
  private double[] squaredDistancesTo(double[] point, Row scratch) {
    Optional<double[]> inferred =
        start == Start.MEDOID ? MeanDistances.squared(this::squared, point, 0) : Optional.empty();
    if (inferred.isPresent()) {
      return inferred.get();
    }
    RowSpace space = rows.handle(0).space();
    if (space.isHeap()) {
      return CentreDistances.squaredToSum(point, rows.all(), scratch.values());
    }
    space.sum(point, rows.handles(), scratch);
    return space.squaredDistances(rows.handles(), scratch);
  }

  private double squared(int i, int j) {
    return pairs.squared(rows.index(i), rows.index(j));
  }

  private double[] ofEachRow(IntToDoubleFunction value) {
    return IntStream.range(0, rows.count()).mapToDouble(value).toArray();
  }

  /**
   * The row whose nearest majority is closest. A sum over all rows would drown in one huge
   * distance.
   */
  private int medoid(long[] weights) {
    return KrumScores.least(ofEachRow(i -> reach(i, weights)), 1)[0];
  }

  private double reach(int row, long[] weights) {
    double[] squared = ofEachRow(j -> squared(row, j));
    long wanted = Arrays.stream(weights).sum() / 2 + 1;
    double reach = 0;
    for (int j : Ranks.ascending(weights.length, k -> squared[k])) {
      reach = wanted > 0 ? squared[j] : reach;
      wanted -= weights[j];
    }
    return reach;
  }

  /**
   * A smoothed step from a row would be as short as ν, so the first one is Vardi and Zhang's
   * (2000).
   */
  private double[] leave(int row, Row scratch) {
    double[] shares = Weights.shares(rows.weights());
    double[] pulls = new double[shares.length];
    double held = 0;
    for (int i = 0; i < pulls.length; i++) {
      double distance = Math.sqrt(squared(row, i));
      if (distance > nu) {
        pulls[i] = shares[i] / distance;
      } else {
        held += shares[i];
      }
    }
    double total = Arrays.stream(pulls).sum();
    if (total == 0) {
      return ofEachRow(i -> i == row ? 1 : 0);
    }
    double[] others = ofEachRow(i -> pulls[i] / total);
    double stays =
        Math.min(1, held / (total * Math.sqrt(squaredDistancesTo(others, scratch)[row])));
    return ofEachRow(i -> i == row ? stays : (1 - stays) * others[i]);
  }
}
