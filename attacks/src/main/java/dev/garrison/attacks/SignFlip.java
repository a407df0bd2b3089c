package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;

/**
 * Sends the opposite of the honest mean.
 *
 * <p>Shapes: h ≥ 1 honest rows, b forged rows of length d.
 *
 * <p>Formula: {@code −μ}, μ the honest rows' coordinate-wise mean.
 *
 * <p>Non-finite honest values propagate: NaN where an honest row has NaN. The view is not modified.
 * One call at a time; the same bits for every number of threads. Cost: O(hd).
 */
@Plugin(
    name = "sign-flip",
    aliases = {"sign-flipping", "signflipping"},
    summary = "minus the mean of the honest gradients")
public final class SignFlip implements RowAttack {

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    HonestMoments.combine(view.honest(), -1, 0, forged);
  }
}
