package dev.garrison.cluster.peers;

import dev.garrison.cluster.Waiting;
import java.time.Duration;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Lets nodes begin together, although each knows only its neighbours. A node has the radius r if
 * all nodes within r edges are up. That is one more than the minimum of its neighbours' radii. A
 * node that begins announces the whole radius, and its neighbours then begin too. One thread.
 *
 * @param wanted radius at which the node begins; with 1, nothing is announced
 */
record CommonStart(Collection<PeerLink> links, News news, int wanted) {
  private static final Logger LOG = LogManager.getLogger();
  private static final long SLICE = Duration.ofMillis(100).toNanos();

  /** As {@link PeerNode#awaitAll}. */
  void await(Duration patience, boolean alone, Optional<Duration> limit, BooleanSupplier stop) {
    long since = System.nanoTime();
    Waiting contact = Waiting.forCluster(limit);
    Waiting waiting = new Waiting(Optional.empty());
    for (int radius = radius(); radius < wanted; radius = radius()) {
      if (stop.getAsBoolean() || Thread.currentThread().isInterrupted()) {
        return;
      }
      boolean isolated = !alone && links.stream().allMatch(link -> link.connections() == 0);
      if (isolated) {
        since = System.nanoTime();
      } else if (System.nanoTime() - since >= patience.toNanos()) {
        LOG.warn("going on without {}", absent());
        break;
      }
      announce(radius);
      (isolated ? contact : waiting).look(() -> "waiting for " + absent());
      news.await(SLICE);
    }
    announce(wanted);
  }

  private int radius() {
    IntSummaryStatistics others = links.stream().mapToInt(PeerLink::radius).summaryStatistics();
    return wanted > 1 && others.getMax() >= wanted
        ? wanted
        : 1 + Math.min(wanted - 1, others.getMin());
  }

  private void announce(int radius) {
    if (wanted > 1) {
      links.forEach(link -> link.announce(radius));
    }
  }

  private String absent() {
    String names =
        links.stream()
            .filter(link -> link.radius() < 0)
            .map(PeerLink::name)
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? "nodes beyond the neighbours" : names;
  }
}
