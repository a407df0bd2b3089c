package dev.garrison.aggregators;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Internal;

/**
 * Scales rows of norm greater than a threshold down to it.
 *
 * <p>Shapes: n rows of length d in, up to n out. Formula: x_i · min(1, c / ‖x_i‖₂).
 *
 * <p>Requirement: none. Non-finite values: a row that has one is dropped. Norms that overflow a
 * float are computed in double.
 *
 * <p>Guarantee: no row ends longer than c. Directions are not bounded.
 *
 * <p>Inputs are not modified: rows to scale are scaled into this object's own, valid until the next
 * call; the others may be passed on themselves. Parallel over blocks of columns, one call at a
 * time. Cost: 2·n·d operations and one reading of n·d floats, one more and a writing for rows that
 * are scaled.
 */
@Plugin(
    name = "clipping",
    summary = "scales proposals whose norm is greater than a threshold down to it",
    paper = "Pascanu et al. 2013, On the Difficulty of Training Recurrent Neural Networks, ICML")
@RotationEquivariant
@KeepsWeights
@Traits(Traits.Trait.CLIPS_AT_FIXED_NORM)
public final class Clipping implements PreAggregator, ClippingStep, NormLimit, DropsNonFinite {
  private final double threshold;
  private final ClippedRows rows = new ClippedRows();

  /**
   * @param threshold greatest norm c that is let through, more than 0
   */
  public Clipping(
      @Arg(name = "threshold", value = "2", min = 0, help = "clipping norm") double threshold) {
    if (!(threshold > 0)) {
      throw new IllegalArgumentException("clipping: needs threshold > 0, got " + threshold);
    }
    this.threshold = threshold;
  }

  @Internal
  @Override
  public double threshold() {
    return threshold;
  }

  @Internal
  @Override
  public double normLimit(Proposals proposals) {
    return threshold;
  }

  @Override
  public Proposals apply(Proposals proposals) {
    return FiniteRows.only(applyToFinite(proposals));
  }

  @Internal
  @Override
  public Proposals applyToFinite(Proposals proposals) {
    rows.measure(proposals);
    return rows.clip(threshold);
  }
}
