package dev.garrison.aggregators;

import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Internal;

/**
 * Adaptive robust clipping: scales the rows of greatest norm down to the greatest norm of the
 * others.
 *
 * <p>Shapes: n rows of length d in, up to n out. Formula: k = ⌊2f(n − f)/n⌋, c the (k + 1)-th
 * greatest norm; x_i · min(1, c / ‖x_i‖₂).
 *
 * <p>Requirement: n ≥ f + 1. Ties do not matter: a norm equal to c is not scaled. Non-finite
 * values: a row that has one is dropped and spends one of the f; with g of them, k is that of n − g
 * rows and max(0, f − g). Norms that overflow a float are computed in double.
 *
 * <p>Guarantee: if n ≥ 2f, no row ends longer than the longest honest row.
 *
 * <p>Inputs are not modified: rows to scale are scaled into this object's own, valid until the next
 * call; the others may be passed on themselves. Parallel over blocks of columns, one call at a
 * time. Cost: 2·n·d operations and one reading of n·d floats, one more and a writing for the k rows
 * that are scaled.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came.
 *
 * <p>Paper: Allouah, Guerraoui, Gupta, Jellouli, Rizk, Stephan, Adaptive Gradient Clipping for
 * Robust Federated Learning, 2024.
 */
@Plugin(
    name = "arc",
    summary = "scales the proposals of greatest norm down to the greatest norm of the others",
    paper = "Allouah et al. 2024, Adaptive Gradient Clipping for Robust Federated Learning")
@Requires(perF = 1, plus = 1)
@RotationEquivariant
@KeepsOutliers(onlyAtZeroF = true)
public final class Arc implements PreAggregator, NormLimit, DropsNonFinite {
  private final Requirement requirement = Requirement.of(Arc.class);
  private final int declaredF;
  private final ClippedRows rows = new ClippedRows();

  /**
   * @param cohort n ≥ f + 1
   */
  public Arc(Cohort cohort) {
    requirement.check(cohort);
    this.declaredF = cohort.f();
  }

  @Override
  public Proposals apply(Proposals proposals) {
    return FiniteRows.only(applyToFinite(proposals));
  }

  @Internal
  @Override
  public Proposals applyToFinite(Proposals proposals) {
    return rows.clip(normLimit(proposals));
  }

  @Internal
  @Override
  public double normLimit(Proposals proposals) {
    rows.measure(proposals);
    double[] norms = rows.finiteNorms();
    int finite = norms.length;
    int f = Math.max(0, declaredF - (proposals.count() - finite));
    requirement.checkStep(finite, f);
    return norms[finite - 1 - clipped(finite, f)];
  }

  /** How many of n rows are scaled. */
  static int clipped(int n, int f) {
    return (int) (2L * f * (n - f) / n);
  }
}
