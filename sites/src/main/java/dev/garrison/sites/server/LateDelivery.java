package dev.garrison.sites.server;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.Waiting;
import dev.garrison.experiments.Parameters;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Sends a complete run's model to named sites, each as soon as it connects. One thread. */
final class LateDelivery {
  private static final Logger LOG = LogManager.getLogger();

  private final SiteRegistry registry;
  private final Handshake handshake;
  private final SitePool.Patience patience;
  private final Set<String> owed;
  private final Set<SiteSession> sending = new HashSet<>();
  private final List<String> failures = new ArrayList<>();

  LateDelivery(
      SiteRegistry registry, Handshake handshake, SitePool.Patience patience, Set<String> names) {
    this.registry = registry;
    this.handshake = handshake;
    this.patience = patience;
    owed = new TreeSet<>(names);
  }

  /**
   * Returns when all of them have confirmed the model.
   *
   * @throws IOException if one could not keep it, or the server was stopped
   */
  void run(long step, Parameters model) throws IOException {
    Waiting waiting = new Waiting(patience.longestWait());
    while (!owed.isEmpty() && !patience.stopAsked().getAsBoolean()) {
      waiting.look(() -> "waiting for " + String.join(", ", owed) + " to fetch the final model");
      registry.refresh();
      for (SiteSession site : registry.joined()) {
        if (sending.add(site)) {
          site.call.sendFinal(step, model);
        }
      }
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(50));
      sending.removeIf(this::settle);
    }
    owed.forEach(name -> failures.add("site " + name + " did not fetch the final model"));
    if (!failures.isEmpty()) {
      throw new IOException(String.join("; ", failures) + "; the same command offers it again");
    }
  }

  /** Ends the call of a site that has answered; returns whether its call is over. */
  private boolean settle(SiteSession site) {
    // Read first, since a receipt can come just before the call closes
    boolean closed = site.call.isClosed();
    if (!site.call.receipt().isDone()) {
      return closed;
    }
    String name = site.member.name();
    String problem = site.call.receipt().join();
    if (owed.remove(name)) {
      if (problem.isEmpty()) {
        LOG.info("site {}: has the final model", name);
      } else {
        failures.add("site " + name + " could not keep the final model: " + problem);
      }
    }
    handshake.deliverOnlyTo(owed);
    registry.ended(site.call, Status.OK);
    return true;
  }
}
