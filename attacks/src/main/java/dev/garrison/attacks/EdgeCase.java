package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Caution;

/**
 * Goes a little beyond the most unusual honest row. It is not the backdoor of the same name.
 *
 * <p>Formula, with the honest mean μ and deviation σ: μ + (1 + ε)(x − μ), where x is farthest from
 * μ. Ties: the lowest worker id. All forged rows are the same. One call at a time.
 *
 * <p>It has no paper; FL-Byzantine-Library has the idea.
 */
@Plugin(
    name = "edge-case",
    summary = "a little beyond the honest proposal that is farthest from the mean")
@Caution("This is not the backdoor of the same name: it poisons no data.")
public final class EdgeCase implements RowAttack {
  private final double epsilon;
  private final HonestSpread spread = new HonestSpread();

  /** With ε = 0 it copies that row. */
  public EdgeCase(
      @Arg(
              name = "epsilon",
              value = "0.1",
              help = "how far beyond, as a share of that proposal's distance")
          double epsilon) {
    this.epsilon = epsilon;
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    Proposals honest = view.honest();
    Row mean = spread.computeMean(honest);
    double[] squared = honest.space().squaredDistances(honest.handles(), mean);
    int far = 0;
    for (int i = 1; i < honest.count(); i++) {
      far = squared[i] > squared[far] ? i : far;
    }
    honest
        .space()
        .sum(new double[] {1 + epsilon, -epsilon}, new Row[] {honest.handle(far), mean}, forged[0]);
    ForgedRows.copyFirst(forged);
  }
}
