package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * Sends the opposite of the honest mean, much enlarged.
 *
 * <p>Shapes: h ≥ 1 honest rows, b forged rows of length d.
 *
 * <p>Formula: {@code −factor·μ}, μ the honest rows' coordinate-wise mean.
 *
 * <p>Non-finite honest values propagate: NaN where an honest row has NaN; a product beyond the
 * largest float is an infinity. The view is not modified. One call at a time; the same bits for
 * every number of threads. Cost: O(hd).
 *
 * <p>Paper: the reversed gradient of Rajput et al. 2019, "DETOX".
 *
 * <p>Differences: In DETOX's code, each attacker reverses its own gradient. That attack is {@code
 * blind-inversion,factor:100}.
 */
@Plugin(
    name = "reverse",
    aliases = {"rev-grad", "reversed-gradient"},
    summary = "minus a multiple of the mean of the honest gradients",
    paper =
        "Rajput et al. 2019, DETOX: A Redundancy-based Framework for Faster and More Robust"
            + " Gradient Aggregation")
public final class Reverse implements RowAttack {
  private final double factor;

  /**
   * @param factor at least 0
   */
  public Reverse(
      @Arg(name = "factor", value = "100", min = 0, help = "how much longer than the mean")
          double factor) {
    this.factor = factor;
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    HonestMoments.combine(view.honest(), -factor, 0, forged);
  }
}
