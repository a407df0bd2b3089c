package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * Inner product manipulation ("Fall of Empires"): a small step against the honest mean, near enough
 * to be selected and far enough to make the aggregate's inner product with the mean negative.
 *
 * <p>Shapes: h ≥ 1 honest rows, b forged rows of length d.
 *
 * <p>Formula: {@code −epsilon·μ}, μ the honest rows' coordinate-wise mean. This is the paper's ε;
 * libraries that send {@code (1 − τ)·μ} have {@code epsilon = τ − 1}.
 *
 * <p>Non-finite honest values propagate: NaN where an honest row has NaN. The view is not modified.
 * One call at a time; the same bits for every number of threads. Cost: O(hd).
 *
 * <p>Paper: Xie, Koyejo, Gupta 2020, "Fall of Empires".
 */
@Plugin(
    name = "empire",
    aliases = {"ipm", "foe", "inner-product-manipulation", "fall-of-empires"},
    summary = "minus epsilon times the mean of the honest gradients (inner product manipulation)",
    paper =
        "Xie et al. 2020, Fall of Empires: Breaking Byzantine-tolerant SGD by Inner Product"
            + " Manipulation")
public final class Empire implements RowAttack {
  private final double epsilon;

  /**
   * @param epsilon at least 0
   */
  public Empire(
      @Arg(
              name = "epsilon",
              value = "1.1",
              min = 0,
              help = "length relative to the mean; small values pass distance-based rules")
          double epsilon) {
    this.epsilon = epsilon;
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    HonestMoments.combine(view.honest(), -epsilon, 0, forged);
  }
}
