package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;

/** An attack that works out from the parameters what the one server has applied. */
public interface AggregateWatcher {
  /**
   * Called after each step with an update.
   *
   * @param aggregate length d; valid during the call
   */
  void applied(float[] aggregate);

  /** The same for a row of any space. Unless this is overridden, a device's row is copied. */
  default void applied(Row aggregate) {
    AttackCalls.applied(this, aggregate.values());
  }
}
