package dev.garrison.sites.server;

import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.wire.PeerText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Waits for sites to take their seats. One thread. */
record SiteArrivals(
    SitePool.Patience patience,
    int count,
    Seats seats,
    SiteRegistry registry,
    SiteBudgets budgets) {
  private static final Logger LOG = LogManager.getLogger();
  private static final Duration GLANCE = Duration.ofMillis(50);
  private static final Duration REJOIN_WITHIN = Duration.ofSeconds(30);

  /**
   * Waits for the sites that a run cannot begin without, and then for the other invited ones.
   *
   * @param forTheRest the limit of the second wait
   * @param awaitsAll whether that limit holds only for a resume, which no liar may prevent
   */
  void awaitFirst(Duration forTheRest, boolean awaitsAll) {
    Waiting waiting = new Waiting(patience.longestWait());
    long tooFew = System.nanoTime();
    registry.refresh();
    LOG.info(awaited(awaitsAll));
    while (!patience.stopAsked().getAsBoolean()) {
      List<String> done = seats.step() > 0 ? budgets.spentNames() : List.of();
      if (seats.present() + done.size() < patience.atFirst()
          && (done.isEmpty() || !budgets.leaveTooFew())) {
        tooFew = System.nanoTime();
        waiting.look(() -> awaited(awaitsAll));
      } else if (done.containsAll(seats.absent())) {
        break;
      } else if ((!awaitsAll || seats.step() > 0)
          && System.nanoTime() - tooFew > forTheRest.toNanos()) {
        LOG.warn("beginning without {}", PeerText.clean(String.join(", ", seats.absent())));
        break;
      } else if (awaitsAll) {
        waiting.look(() -> awaited(awaitsAll));
      }
      Uninterruptibles.sleepUninterruptibly(GLANCE);
    }
    // The last site has its seat a moment before the pool has its call
    registry.thread().await(() -> {});
  }

  /** Waits a while for as many sites as were connected before their task was replaced. */
  void awaitReturn(int connected) {
    long end = System.nanoTime() + REJOIN_WITHIN.toNanos();
    while (registry.joined().size() < connected
        && end - System.nanoTime() > 0
        && !patience.stopAsked().getAsBoolean()) {
      Uninterruptibles.sleepUninterruptibly(GLANCE);
    }
  }

  /** Returns the number of sites that the run waits for before it begins. */
  int neededAtFirst(boolean awaitsAll) {
    return awaitsAll ? Math.max(patience.atFirst(), seats.expected()) : patience.atFirst();
  }

  private String awaited(boolean awaitsAll) {
    int needed = neededAtFirst(awaitsAll);
    Map<String, String> notes = seats.notes();
    List<String> absent =
        Lists.transform(
            seats.absent(),
            name -> notes.containsKey(name) ? name + " (" + notes.get(name) + ")" : name);
    return "waiting for %s: %d of %d seats are taken, and the run needs %d%s"
        .formatted(
            absent.isEmpty()
                ? "more sites to be invited"
                : PeerText.clean(String.join(", ", absent)),
            seats.present(),
            count,
            needed,
            needed > patience.atFirst() ? "; --min-sites lets it begin with fewer" : "");
  }
}
