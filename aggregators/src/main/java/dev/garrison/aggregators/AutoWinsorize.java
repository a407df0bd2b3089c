package dev.garrison.aggregators;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.aggregators.algorithms.ClampingLoss;
import dev.garrison.core.Plugin;
import dev.garrison.core.Stateful;
import dev.garrison.core.internal.Internal;
import java.util.Map;
import java.util.Optional;

/**
 * Acts as {@link Winsorize}, unless that would discard most of the first step's median row. Workers
 * with their own users or classes change different weights, and clamping would erase those changes.
 *
 * <p>Shapes: n rows of length d in, n out. Formula: let w_i be the winsorized x_i at the first
 * step. If the median of ‖x_i − w_i‖₂ / ‖x_i‖₂ exceeds 1/2, the rows of all steps pass unchanged.
 * Otherwise the rows of all steps are winsorized.
 *
 * <p>Requirement: n ≥ 2f + 1. A row with a non-finite value stays as it is and spends one of the f.
 *
 * <p>Guarantee: that of winsorize while it clamps, and otherwise none. If the first step has 2f + 1
 * honest rows, hostile rows can turn the clamping off only if an honest row would lose over half
 * among the honest rows alone. They can always keep it on.
 *
 * <p>Inputs are not modified. Not thread-safe. Cost: at most that of winsorize, after the first
 * step.
 */
@Plugin(
    name = "auto-winsorize",
    summary =
        "winsorize for model deltas, unless it would discard most of the median worker's first update")
@Requires(perF = 2, plus = 1)
@KeepsOutliers(onlyAtZeroF = true)
@Traits(Traits.Trait.MAY_BOUND_COORDINATES)
@Internal
public final class AutoWinsorize implements PreAggregator, Stateful, AdaptiveStage {
  private static final String STATE = "removed";
  private static final float UNMEASURED = -1;

  private final Winsorize winsorize;
  private final int declaredF;
  private float removed = UNMEASURED;

  /** Creates the stage, which needs n ≥ 2f + 1. */
  public AutoWinsorize(Cohort cohort) {
    Requirement.of(AutoWinsorize.class).check(cohort);
    winsorize = new Winsorize(cohort);
    declaredF = cohort.f();
  }

  @Override
  public Proposals apply(Proposals proposals) {
    // A step with too few rows is skipped, so it must not decide
    if (removed == UNMEASURED && proposals.count() > 2 * declaredF) {
      removed = (float) ClampingLoss.of(proposals.rows(), declaredF).removed();
    }
    return isOff() ? proposals : winsorize.apply(proposals);
  }

  private boolean isOff() {
    return removed > ClampingLoss.MAX_SHARE;
  }

  @Override
  public Optional<String> warning() {
    return isOff()
        ? Optional.of(
            "auto-winsorize: clamping would discard %s%% of the median worker's first update, so this run does not clamp, and plain backdoors get easier; --pre-aggregators winsorize clamps anyway, and may lose what only a few workers know"
                .formatted(Math.min(100, Math.round(100 * removed))))
        : Optional.empty();
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of(STATE, new float[] {removed});
  }

  @Override
  public void restore(Map<String, float[]> state) {
    float[] stored = state.get(STATE);
    checkArgument(stored != null && stored.length == 1, "%s: expected one value", STATE);
    removed = stored[0];
  }

  @Override
  public long keptVectors(int workers) {
    return 0;
  }
}
