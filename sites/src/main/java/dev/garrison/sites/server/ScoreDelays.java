package dev.garrison.sites.server;

import dev.garrison.sites.federation.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;

/**
 * Remembers how long the server has waited in vain for each member's scores, over all its
 * connections. Only an answer in time clears that. Times are in nanoseconds. Thread-safe.
 */
final class ScoreDelays {
  /** Both maps have the hash of a member's token as their key. */
  private final Map<String, Long> delays = new HashMap<>();

  private final Map<String, Long> overrunLimits = new HashMap<>();

  private final IntConsumer suspendSeat;

  /** Takes the action after which steps do not wait for a seat until it proposes in time. */
  ScoreDelays(IntConsumer suspendSeat) {
    this.suspendSeat = suspendSeat;
  }

  /** Follows a request that is made now. Its answer counts even if nobody waits for it. */
  void watch(SiteSession site, CompletableFuture<?> answer) {
    // A site that stalls over scores again would hold up the step behind them instead
    if (hasOverrun(site.member) && !site.call.scores().isOverdue()) {
      site.seat.ifPresent(suspendSeat);
    }
    long start = System.nanoTime();
    var _ =
        answer.thenRun(() -> {
          // The end of a call completes its requests too
          if (!site.call.isClosed()) {
            answered(site.member, System.nanoTime() - start);
          }
        });
  }

  private synchronized void answered(Member member, long responseTime) {
    if (responseTime < overrunLimits.getOrDefault(member.tokenHash(), Long.MAX_VALUE)) {
      delays.remove(member.tokenHash());
      overrunLimits.remove(member.tokenHash());
    }
  }

  /** Adds a wait that the member ended by hanging up. */
  synchronized void charge(Member member, long waited) {
    delays.merge(member.tokenHash(), waited, Long::sum);
  }

  synchronized long of(Member member) {
    return delays.getOrDefault(member.tokenHash(), 0L);
  }

  synchronized void overran(Member member, long limit) {
    overrunLimits.put(member.tokenHash(), limit);
  }

  synchronized boolean hasOverrun(Member member) {
    return overrunLimits.containsKey(member.tokenHash());
  }
}
