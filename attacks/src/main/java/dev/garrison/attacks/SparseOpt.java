package dev.garrison.attacks;

import com.google.common.primitives.Doubles;
import dev.garrison.aggregators.NeedsWholeRows;
import dev.garrison.aggregators.Proposals;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.BitSet;

/**
 * As {@link Sparse}, with the greatest z that leaves the row as central as any honest one.
 *
 * <p>Formula, with the honest mean μ and deviation σ: z² = max(0, min_i ‖x_i − μ‖² − scale²‖σ in
 * the mask‖²) / ‖σ elsewhere‖². All forged rows are the same. One call at a time.
 *
 * <p>Paper: Özfatura et al. 2024, Aggressive or Imperceptible, or Both.
 *
 * <p>Differences: The authors' code finds the mask once, by pruning the net, which none of the
 * masks here does. It also takes the sample's standard deviation, and not the population's.
 */
@Plugin(
    name = "sparse-opt",
    summary = "as sparse, as far from the mean as the nearest honest proposal",
    paper = "Özfatura et al. 2024, Aggressive or Imperceptible, or Both")
@NeedsWholeRows
public final class SparseOpt implements ColludingAttack {
  private final SparseMask how;
  private final Seed seed;
  private final HonestSpread spread = HonestSpread.inArrays();
  private final BitSet mask = new BitSet();

  /** The seed draws a random mask. */
  public SparseOpt(@ArgGroup SparseMask how, Seed seed) {
    this.how = how;
    this.seed = seed;
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    spread.compute(view.honest());
    how.choose(spread, seed, mask);
    Proposals honest = view.honest();
    double room = Doubles.min(honest.space().squaredDistances(honest.handles(), spread.meanRow()));
    double outside = 0;
    for (int c = 0; c < forged[0].length; c++) {
      double unit = how.unit(spread, c);
      if (mask.get(c)) {
        room -= how.scale() * how.scale() * unit * unit;
      } else {
        outside += unit * unit;
      }
    }
    how.forge(spread, mask, room > 0 && outside > 0 ? Math.sqrt(room / outside) : 0, forged);
  }
}
