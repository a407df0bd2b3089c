package dev.garrison.sites.server;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.sites.federation.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The sites that say that their privacy budgets allow no more of this run. Each speaks only for
 * itself, and an absent site may return. So a lie ends only a run that the liars' silence would
 * stall. Any thread.
 */
final class SpentSites {
  /**
   * Sites of release 0.3.0 say it only in their reason, so these words are part of the protocol.
   */
  private static final String PHRASE = "privacy budget is spent";

  /** A site reads its data anew before it joins again. */
  private static final Duration RETURN_WITHIN = Duration.ofSeconds(60);

  private final Seats seats;
  private final int count;

  /** Until when each is expected back, by the hash of its token. */
  private final Map<String, Long> spent = new ConcurrentHashMap<>();

  SpentSites(Seats seats, int count) {
    this.seats = seats;
    this.count = count;
  }

  void left(Member member, String reason, boolean returns) {
    if (returns || reason.contains(PHRASE)) {
      spent.put(member.tokenHash(), System.nanoTime() + (returns ? RETURN_WITHIN.toNanos() : 0));
    }
  }

  void joined(Member member, boolean isSpent) {
    if (isSpent) {
      spent.put(member.tokenHash(), System.nanoTime());
    } else {
      spent.remove(member.tokenHash());
    }
  }

  private boolean has(Member member) {
    return spent.containsKey(member.tokenHash());
  }

  /** Their names, without those of revoked sites. */
  List<String> names() {
    return Stream.concat(seats.holders().values().stream(), seats.unseated().stream())
        .filter(this::has)
        .map(Member::name)
        .toList();
  }

  /** Whether some seats would suffice for a step, but not without the spent ones. */
  boolean block(IntPredicate drawn, int needed) {
    if (spent.isEmpty()) {
      return false;
    }
    long lost =
        Maps.filterValues(seats.holders(), this::has).keySet().stream().filter(drawn::test).count();
    return lost > 0 && IntStream.range(0, count).filter(drawn).count() - lost < needed;
  }

  /**
   * Whether no step can get its proposals. The operator could still fill a seat to which nobody is
   * invited, so such a seat is given up only on the word of more than f sites.
   */
  boolean leaveTooFew(int needed, int f) {
    if (spent.isEmpty()) {
      return false;
    }
    int gone = names().size();
    return block(seat -> true, needed)
        || (gone > f && seats.holders().size() + seats.unseated().size() - gone < needed);
  }

  /**
   * Waits for those that have said that they will dial again. A later message earns no more time.
   */
  void awaitReturns(BooleanSupplier stopAsked) {
    long start = System.nanoTime();
    while (!stopAsked.getAsBoolean()
        && System.nanoTime() - start < RETURN_WITHIN.toNanos()
        && spent.values().stream().anyMatch(until -> until - System.nanoTime() > 0)) {
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(50));
    }
  }
}
