package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * Against the honest mean, as long as comparative gradient elimination just does not cut.
 *
 * <p>Shapes: h ≥ 1 honest rows, b forged rows of length d, all the same.
 *
 * <p>Formula: {@code −factor·t·μ/‖μ‖}, μ the honest rows' coordinate-wise mean and t the (h − f +
 * 1)-th least honest norm, which the rule cuts when b rows shorter than it are kept; f is the
 * declared number, and t is the greatest norm when f is 0, the least when f ≥ h.
 *
 * <p>Where the mean is zero, or not finite, so are the forged rows; honest rows that are not finite
 * have no norm and are not counted. The view is not modified. One call at a time; the same bits for
 * every number of threads. Cost: O(hd).
 *
 * <p>Paper: the attack is {@code anticge} of LPD-EPFL's ByzantineMomentum. The rule is Gupta, Liu,
 * Vaidya's, 2021, "Byzantine Fault-Tolerance in Distributed Machine Learning with Norm-based
 * Comparative Gradient Elimination".
 *
 * <p>Differences: It opposes the mean of all honest rows. The authors' code opposes the sum of
 * those that the rule keeps, takes the greatest length that is not cut, and sends NaN if the
 * attackers are more than f.
 */
@Plugin(
    name = "anti-cge",
    summary = "minus the honest mean, just shorter than what norm-based elimination cuts",
    paper =
        "Rouault 2021, anticge in the code of ByzantineMomentum; against Gupta et al. 2021, Norm-based Comparative Gradient Elimination")
public final class AntiCge implements RowAttack {
  private final double factor;
  private final HonestSpread spread = new HonestSpread();

  /**
   * @param factor 0 … 1
   */
  public AntiCge(
      @Arg(
              name = "factor",
              value = "0.99",
              min = 0,
              max = 1,
              help = "length relative to the least norm that would be cut")
          double factor) {
    this.factor = factor;
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    Proposals honest = view.honest();
    double length = RowArithmetic.norms(spread.computeMean(honest))[0];
    double scale = length == 0 ? 0 : -factor * cut(honest, view.cohort().f()) / length;
    spread.combine(scale, 0, forged);
  }

  private static double cut(Proposals honest, int f) {
    double[] finite =
        Arrays.stream(RowArithmetic.norms(honest.handles()))
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    int count = finite.length;
    return count == 0 ? 0 : finite[Math.min(Math.max(0, honest.count() - f), count - 1)];
  }
}
