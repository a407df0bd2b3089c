package dev.garrison.runner.training;

import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;

/** The steps from the last attack to the first evaluation with a success below one half. */
final class Lifespan {
  private static final double ALIVE = 0.5;

  private Lifespan() {}

  /**
   * The lifespan with the success that it starts from, and its resolution.
   *
   * @param successes by step
   * @return empty if nothing was evaluated after the last attack
   */
  static String describe(long lastAttack, NavigableMap<Long, Double> successes) {
    if (successes.higherKey(lastAttack) == null) {
      return "";
    }
    Map.Entry<Long, Double> start = successes.ceilingEntry(lastAttack);
    long interval = 0;
    long previous = lastAttack;
    OptionalLong end = OptionalLong.empty();
    for (Map.Entry<Long, Double> next : successes.tailMap(lastAttack, true).entrySet()) {
      interval = Math.max(interval, next.getKey() - previous);
      previous = next.getKey();
      if (end.isEmpty() && next.getValue() < ALIVE) {
        end = OptionalLong.of(previous);
      }
    }
    // The backdoor may have faded at any time before a late first evaluation, or never have worked
    boolean unseen = start.getKey() > lastAttack && start.getValue() < ALIVE;
    return String.format(
        Locale.ROOT,
        "%s%d steps, from a success of %.4f at step %d, evaluated every %d steps",
        end.isEmpty() ? "over " : unseen ? "at most " : "",
        end.orElse(previous) - lastAttack,
        start.getValue(),
        start.getKey(),
        interval);
  }
}
