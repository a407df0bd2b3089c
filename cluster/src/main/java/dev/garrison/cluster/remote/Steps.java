package dev.garrison.cluster.remote;

import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;

/** Decides when a step of remote workers is over. Only the training loop calls it. */
interface Steps {
  /**
   * Asks the workers, and waits for their proposals.
   *
   * @param skipsDeclined whether a step that sites keep declining ends with too few
   */
  StepResults step(StepRequest request, ParameterUpdate announcement, boolean skipsDeclined);

  /** Has steps account for their waits. Those that wait for no particular worker ignore it. */
  default void accountTo(OwnerWaits owners) {}

  /** How many steps old the worker's latest proposal was. */
  default long staleness(int worker) {
    return 0;
  }
}
