package dev.garrison.cluster;

import dev.garrison.cluster.codec.Payload;
import dev.garrison.experiments.Parameters;

/**
 * Where the gradients of this process's workers are computed. Any thread, one at a time for each
 * worker.
 */
public interface Computing extends AutoCloseable {
  /**
   * Computes a worker's proposal for one step.
   *
   * @param parameters what to compute at; not closed here
   * @param row receives the coded proposal
   * @return how to answer with the row
   */
  WorkerOutcome compute(
      LogicalWorker worker, long step, LocalWork work, Parameters parameters, Payload row);

  /** Whether all workers compute on one machine, so that one may stand in for another. */
  boolean isOneMachine();

  /** No worker may compute any more. */
  @Override
  void close();
}
