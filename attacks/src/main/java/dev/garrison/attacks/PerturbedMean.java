package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.algorithms.Distances;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.space.Row;
import java.util.Optional;

/**
 * The line {@code μ − γ·p} on which {@link MinMax} and {@link MinSum} choose their row, and the
 * distances that bound γ. On the heap, the honest rows are read once: each block of columns gives
 * its moments, projections and distances while it is in the cache. One call at a time.
 */
final class PerturbedMean {
  private final Perturbation perturbation;
  private final HonestSpread spread = new HonestSpread();
  private final Projections projections = new Projections();
  private final PairwiseDistances onHeap = new PairwiseDistances();
  private Distances distances = onHeap::squared;

  PerturbedMean(Perturbation perturbation) {
    this.perturbation = perturbation;
  }

  /**
   * Reads the honest rows.
   *
   * @param forged may hold p until {@link #forge}
   */
  void measure(Proposals honest, Row[] forged) {
    if (honest.space().isHeap()) {
      measureInOneReading(honest, forged[0]);
      return;
    }
    spread.compute(honest);
    perturbation.fill(spread, forged[0]);
    projections.compute(
        honest.handles(), perturbation.of(spread, forged[0]), Optional.of(spread.meanRow()));
    double[][] squared = honest.space().squaredDistances(honest.handles());
    distances = (i, j) -> squared[i][j];
  }

  private void measureInOneReading(Proposals honest, Row scratch) {
    ColumnBlocks.Body moments = spread.computing(honest);
    projections.compute(
        honest.handles(),
        perturbation.of(spread, scratch),
        Optional.of(spread.meanRow()),
        project ->
            onHeap.compute(
                honest.rows(),
                (from, to, block) -> {
                  moments.accept(from, to, block);
                  perturbation.fill(spread, scratch.values(), from, to);
                  project.accept(from, to, block);
                }));
    distances = onHeap::squared;
  }

  /** Of the honest rows on the line from μ along p. */
  Projections projections() {
    return projections;
  }

  /** Between the honest rows. */
  Distances distances() {
    return distances;
  }

  /** Sets every row that {@link #measure} was given to μ − γ·p. */
  void forge(double gamma, Row[] forged) {
    spread.move(-gamma, perturbation.of(spread, forged[0]), forged);
  }
}
