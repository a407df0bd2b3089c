package dev.garrison.attacks;

/** An attack that works out from the parameters what the one server has applied. */
public interface AggregateWatcher {
  /**
   * Called after each step with an update.
   *
   * @param aggregate length d; valid during the call
   */
  void applied(float[] aggregate);
}
