package dev.garrison.aggregators;

import java.util.Set;

/**
 * A pre-aggregator that keeps a record of each worker. A server tells it how each step went. Called
 * by the server's thread.
 */
public interface Ledger {
  /** How a worker is treated. */
  enum Status {
    ACTIVE,
    EVICTED,
    PROBATION
  }

  /**
   * One worker's record.
   *
   * @param score from 0 to 1, the best
   * @param strikes how often it was evicted
   */
  record Standing(float score, Status status, int strikes) {}

  /**
   * Notes, after a step, whom the defence excluded, who was late or missing, and who broke the
   * protocol.
   */
  void note(Set<Integer> excluded, Set<Integer> late, Set<Integer> malformed);

  /** A worker's record now. */
  Standing standing(int worker);
}
