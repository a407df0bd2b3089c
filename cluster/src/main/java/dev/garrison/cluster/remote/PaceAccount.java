package dev.garrison.cluster.remote;

import com.google.common.collect.Ordering;
import dev.garrison.core.text.Phrases;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Finds the members that set a run's pace. Such a member has delayed the steps by more than the
 * faster half took for them, and by over two seconds. The first step loads and compiles, so it does
 * not count. Times are in nanoseconds. Not thread-safe.
 */
final class PaceAccount {
  private static final long MIN_DELAY = Duration.ofSeconds(2).toNanos();
  private static final int MAX_NAMES = 5;

  private final IntFunction<String> names;
  private final Map<Integer, Long> delays = new HashMap<>();
  private long fasterHalf;
  private int steps = -1;

  PaceAccount(IntFunction<String> names) {
    this.names = names;
  }

  /** Adds how long a step waited for each member that it awaited. */
  void addStep(Map<Integer, Long> waits) {
    steps++;
    if (steps > 0 && !waits.isEmpty()) {
      long median = Ordering.natural().sortedCopy(waits.values()).get((waits.size() - 1) / 2);
      fasterHalf += median;
      waits.forEach((member, wait) -> delays.merge(member, Math.max(0, wait - median), Long::sum));
    }
  }

  void forget(int member) {
    delays.remove(member);
  }

  /** Returns those that set the pace, the greatest delay first. */
  List<Integer> paceSetters() {
    return delays.keySet().stream()
        .filter(member -> delays.get(member) > Math.max(MIN_DELAY, fasterHalf))
        .sorted(Comparator.comparingLong(member -> -delays.get(member)))
        .toList();
  }

  /** Names the {@link #paceSetters}, with the delay of the first; empty if there are none. */
  Optional<String> describe() {
    List<Integer> members = paceSetters();
    if (members.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "%s %s added %.1f s to the run's %s, for which the faster half needed %.1f s",
            Phrases.firstFew(members, MAX_NAMES, names::apply),
            members.size() == 1 ? "sets the pace: it" : "set the pace: the first",
            delays.get(members.getFirst()) / 1e9,
            Phrases.count(steps, "step"),
            fasterHalf / 1e9));
  }
}
