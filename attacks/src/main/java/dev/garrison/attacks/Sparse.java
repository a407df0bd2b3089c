package dev.garrison.attacks;

import dev.garrison.aggregators.NeedsWholeRows;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.BitSet;
import java.util.OptionalDouble;

/**
 * As {@link Little}, but bolder on a few coordinates.
 *
 * <p>Formula, with the honest mean μ and deviation σ: μ − scale·σ in the mask, μ − zσ elsewhere.
 * All forged rows are the same. One call at a time.
 *
 * <p>Paper: Özfatura et al. 2024, Aggressive or Imperceptible, or Both.
 *
 * <p>Differences: The authors' code finds the mask once, by pruning the net, which none of the
 * masks here does. It also takes the sample's standard deviation, and not the population's. Its
 * fence comes from the quartiles within the mask, and ours from those of all coordinates.
 */
@Plugin(
    name = "sparse",
    summary = "as little, but bolder on a few coordinates",
    paper = "Özfatura et al. 2024, Aggressive or Imperceptible, or Both")
@NeedsWholeRows
public final class Sparse implements ColludingAttack {
  /** A limit for σ in the mask: none, or q75 + 1.5·(q75 − q25) of all deviations. */
  public enum Fence {
    NONE,
    IQR
  }

  private final Fence fence;
  private final SparseMask how;
  private final Seed seed;
  private final HonestSpread spread = HonestSpread.inArrays();
  private final BitSet mask = new BitSet();
  private final OptionalDouble z;

  /** The seed draws a random mask. */
  public Sparse(
      @ArgGroup SparseMask how,
      Seed seed,
      @Arg(name = "z", help = "deviations outside the mask; unset: little's for n and b")
          OptionalDouble z,
      @Arg(
              name = "fence",
              value = "none",
              help = "iqr: deviations in the mask count only up to the upper Tukey fence")
          Fence fence) {
    this.fence = fence;
    this.how = how;
    this.seed = seed;
    this.z = z;
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    spread.compute(view.honest());
    how.choose(spread, seed, mask);
    if (fence == Fence.IQR) {
      spread.limitDeviation(mask, upperFence(forged[0]));
    }
    how.forge(
        spread, mask, z.orElseGet(() -> Little.defaultZ(view.cohort().n(), forged.length)), forged);
  }

  private float upperFence(float[] scratch) {
    System.arraycopy(spread.deviation(), 0, scratch, 0, scratch.length);
    Arrays.sort(scratch);
    return (float) (2.5 * quantile(scratch, 0.75) - 1.5 * quantile(scratch, 0.25));
  }

  /** Guava's would copy the row at every step. */
  private static double quantile(float[] sorted, double share) {
    double place = share * (sorted.length - 1);
    double low = sorted[(int) place];
    return low + (place % 1) * (sorted[(int) Math.ceil(place)] - low);
  }
}
