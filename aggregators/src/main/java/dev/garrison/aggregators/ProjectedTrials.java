package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.TrialDistances;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * Finds how far a defence's result would lie along a direction u for each of an adversary's rows,
 * without computing that result.
 *
 * <p>Formula: ⟨Σ w_i x_i, u⟩ = Σ w_i ⟨x_i, u⟩. So the rule runs on the n numbers ⟨x_i, u⟩, and is
 * given the distances of the whole rows. Those have the bits that it would measure, and therefore
 * so have its weights. Only the inner product rounds differently, unless {@link Caf} has so many
 * short rows that it measures no distances. One thread at a time.
 */
public final class ProjectedTrials {
  private final DistanceRule rule;
  private final int clamped;
  private final Optional<ClippedTrials> clipping;
  private final TrialDistances distances = new TrialDistances();
  private long step;
  private int[] workers = {};

  private ProjectedTrials(DistanceRule rule, int clamped, Optional<ClippedTrials> clipping) {
    this.clipping = clipping;
    this.rule = rule;
    this.clamped = clamped;
  }

  /**
   * Returns empty unless the rule weighs rows by their distances, after at most a clamping, which
   * may follow a clipping.
   */
  public static Optional<ProjectedTrials> of(Aggregator defence) {
    Pipeline all = defence instanceof Pipeline given ? given : new Pipeline(List.of(), defence);
    if (all.rule() instanceof DistanceRule rule) {
      if (all.before().isEmpty()) {
        return Optional.of(new ProjectedTrials(rule, 0, Optional.empty()));
      }
      if (all.before().size() == 1 && all.before().get(0) instanceof ClampingStep clamping) {
        return Optional.of(new ProjectedTrials(rule, clamping.clamped(), Optional.empty()));
      }
      if (all.before().size() == 2
          && all.before().get(0) instanceof ClippingStep first
          && all.before().get(1) instanceof ClampingStep clamping) {
        return Optional.of(
            new ProjectedTrials(
                rule, clamping.clamped(), Optional.of(new ClippedTrials(first.threshold()))));
      }
    }
    return Optional.empty();
  }

  /**
   * Prepares a step. Returns false if its rows are too few or not finite.
   *
   * @param forged the array among the rows that trials overwrite; it may be several of them
   */
  public boolean prepare(Proposals all, float[] forged, float[] direction) {
    step = all.step();
    workers = IntStream.range(0, all.count()).map(all::worker).toArray();
    float[][] rows = clipping.map(stage -> stage.prepare(all.rows(), forged)).orElseGet(all::rows);
    return distances.prepare(rows, forged, clamped, direction);
  }

  /** ⟨result, u⟩ of each trial; empty where only a run of the whole defence can tell. */
  public List<OptionalDouble> run(int trials, TrialDistances.Writer writer) {
    List<OptionalDouble> all = new ArrayList<>();
    distances.measure(
        trials,
        clipping.map(stage -> stage.clip(trials, writer)).orElse(writer),
        trial -> all.add(trial.isFinite() ? run(trial) : OptionalDouble.empty()));
    return all;
  }

  private OptionalDouble run(TrialDistances.Trial trial) {
    LongSearch.checkInterrupt();
    float[][] products = new float[workers.length][1];
    for (int i = 0; i < products.length; i++) {
      products[i][0] = trial.product(i);
    }
    Proposals projected = new Proposals(step, workers, products);
    projected.assume(trial::squared);
    float[] result = new float[1];
    try {
      rule.aggregate(projected, result);
      return OptionalDouble.of(result[0]);
    } catch (NotEnoughProposalsException skipped) {
      return OptionalDouble.empty();
    }
  }
}
