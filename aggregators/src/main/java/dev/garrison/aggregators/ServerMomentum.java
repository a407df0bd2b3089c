package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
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
  private static final Formula MIXING =
      Formula.of(Term.row(0).times(Term.number(0)).plus(Term.row(1).times(Term.number(1))))
          .withLoop((shares, in, out, from, to) -> {
            Vectors.scale((float) shares[0], in[0], out[0], from, to);
            Vectors.axpy((float) shares[1], in[1], out[0], from, to);
          });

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
    Row[] rows = proposals.handles();
    boolean[] finite = FiniteRows.find(proposals);
    for (int i = 0; i < rows.length; i++) {
      if (finite[i]) {
        Row momentum = momenta.in(proposals.space(), proposals.worker(i), proposals.dimension());
        proposals
            .space()
            .evaluate(
                MIXING, new double[] {beta, 1 - beta}, new Row[] {momentum, rows[i]}, momentum);
        rows[i] = momentum;
      }
    }
    return proposals.withHandles(rows).madeOf(proposals, weights -> weights);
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
