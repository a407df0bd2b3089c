package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.state.ForwardingStateful;

/**
 * Keeps a momentum for each worker at the server. With the codec rand-k this is RoSDHB.
 *
 * <p>Shapes: n rows of length d. Formula: m_i ← β m_i + (1 − β) x_i, from zero.
 *
 * <p>Requirement: none. A row that is not finite is passed on itself, and leaves its momentum as it
 * was. The other rows are valid until the next call.
 *
 * <p>Guarantee: a hostile worker affects only its own row.
 *
 * <p>Inputs are not modified. One call at a time. Cost: 3·n·d operations; a state of n·d floats.
 *
 * <p>Paper: Gupta et al. 2026, RoSDHB, AISTATS.
 */
@Plugin(
    name = "server-momentum",
    summary = "every proposal becomes a running average of its worker's proposals",
    paper = "Gupta et al. 2026, RoSDHB, AISTATS")
@KeepsOutliers
@FillsRows
public final class ServerMomentum implements PreAggregator, ForwardingStateful {
  private final float beta;
  private final WorkerRows momenta = new WorkerRows();

  /** An absent worker's momentum waits. */
  public ServerMomentum(
      @Arg(name = "beta", value = "0.9", min = 0, max = 0.9999, help = "momentum coefficient")
          float beta) {
    this.beta = beta;
  }

  @Override
  public Proposals apply(Proposals proposals) {
    float[][] rows = proposals.rows();
    boolean[] finite = FiniteRows.find(proposals);
    for (int i = 0; i < rows.length; i++) {
      if (finite[i]) {
        float[] momentum = momenta.of(proposals.worker(i), proposals.dimension());
        float[] row = rows[i];
        ColumnBlocks.forEach(
            row.length,
            (from, to, block) -> {
              Vectors.scale(beta, momentum, momentum, from, to);
              Vectors.axpy(1 - beta, row, momentum, from, to);
            });
        rows[i] = momentum;
      }
    }
    return proposals.withRows(rows).madeOf(proposals, weights -> weights);
  }

  @Override
  public long keptVectors(int workers) {
    return workers;
  }

  @Override
  public Object memory() {
    return momenta;
  }

  @Override
  public void forget(int worker) {
    momenta.forget(worker);
  }
}
