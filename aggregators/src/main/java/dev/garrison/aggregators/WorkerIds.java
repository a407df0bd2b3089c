package dev.garrison.aggregators;

/**
 * The range of {@link Proposals#worker}, for a rule or pre-aggregator that keeps a value for each
 * worker. It asks for this as a constructor parameter. With client sampling, an asynchronous server
 * or replicated servers, there are more ids than the {@link Cohort}'s n.
 *
 * @param count ids run from 0 to count − 1
 */
public record WorkerIds(int count) {
  /** Checks the range. */
  public WorkerIds {
    if (count < 1) {
      throw new IllegalArgumentException("count: expected at least 1, got " + count);
    }
  }
}
