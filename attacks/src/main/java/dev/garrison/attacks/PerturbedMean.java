package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.ReferenceProducts;

/**
 * The line {@code μ − γ·p} on which {@link MinMax} and {@link MinSum} choose their row, and the
 * distances that bound γ. The honest rows are read from memory once: each block of columns gives
 * its moments, projections and distances while it is in the cache. One call at a time.
 */
final class PerturbedMean {
  private final Perturbation perturbation;
  private final HonestSpread spread = new HonestSpread();
  private final ReferenceProducts projections = new ReferenceProducts();
  private final PairwiseDistances distances = new PairwiseDistances();

  PerturbedMean(Perturbation perturbation) {
    this.perturbation = perturbation;
  }

  /**
   * Reads the honest rows.
   *
   * @param forged may hold p until {@link #forge}
   */
  void measure(Proposals honest, float[][] forged) {
    ColumnBlocks.Body moments = spread.computing(honest);
    projections.compute(
        honest.rows(),
        perturbation.of(spread, forged[0]),
        spread.mean(),
        project ->
            distances.compute(
                honest.rows(),
                (from, to, block) -> {
                  moments.accept(from, to, block);
                  perturbation.fill(spread, forged[0], from, to);
                  project.accept(from, to, block);
                }));
  }

  /** Of the honest rows on the line from μ along p. */
  ReferenceProducts projections() {
    return projections;
  }

  /** Between the honest rows. */
  PairwiseDistances distances() {
    return distances;
  }

  /** Sets every row that {@link #measure} was given to μ − γ·p. */
  void forge(double gamma, float[][] forged) {
    spread.move(-gamma, perturbation.of(spread, forged[0]), forged);
  }
}
