package dev.garrison.cluster.remote;

import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.text.Phrases;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Accounts for the time that steps wait for sites or nodes whose data nobody else has. It charges
 * each worker's {@link WaitAllowance}, and reports who sets the pace. Not thread-safe.
 */
final class OwnerWaits {
  private static final Logger LOG = LogManager.getLogger();

  private final List<NodeLink> links;
  private final Consumer<Optional<String>> paceListener;
  private final PaceAccount pace;
  private final Set<Integer> logged = new HashSet<>();
  private long limit;

  OwnerWaits(List<NodeLink> links, Consumer<Optional<String>> paceListener) {
    this.links = links;
    this.paceListener = paceListener;
    this.pace = new PaceAccount(member -> name(links.get(member)));
  }

  private static String name(NodeLink link) {
    return PeerText.clean(link.node().toString());
  }

  /** Sets the timeout of the step that begins, in nanoseconds. */
  void beginStep(long timeout) {
    limit = timeout;
    links.forEach(link -> link.receptions().values().forEach(worker -> worker.limitWaits(timeout)));
  }

  /** Returns the workers for which the step is waiting. */
  Set<ProposalReceiver> awaited() {
    Set<ProposalReceiver> awaited = new HashSet<>();
    for (NodeLink link : links) {
      link.receptions().values().stream().filter(ProposalReceiver::isAwaited).forEach(awaited::add);
    }
    return awaited;
  }

  /** Charges a wait to those of the workers that have not proposed since. Takes nanoseconds. */
  void charge(Set<ProposalReceiver> awaited, long waited) {
    for (NodeLink link : links) {
      boolean hasOverrun = false;
      for (ProposalReceiver worker : link.receptions().values()) {
        hasOverrun |= awaited.contains(worker) && worker.chargeWait(waited);
      }
      if (hasOverrun) {
        LOG.warn(
            "{}: no proposal within the --step-timeout of {} s, so steps go on without it until it answers in time",
            name(link),
            Phrases.rounded(limit / 1e9, 4));
      }
    }
  }

  /** Notes how long the step that has just been collected waited for each member. */
  void endStep() {
    Map<Integer, Long> waits = new HashMap<>();
    for (int member = 0; member < links.size(); member++) {
      for (ProposalReceiver worker : links.get(member).receptions().values()) {
        if (worker.awaitedFor().isPresent()) {
          waits.merge(member, worker.awaitedFor().getAsLong(), Math::max);
        }
      }
    }
    pace.addStep(waits);
    Optional<String> line = pace.describe();
    if (logged.addAll(pace.paceSetters())) {
      LOG.info(line.orElseThrow());
    }
    paceListener.accept(line);
  }

  /** Starts afresh for a seat that has a new holder. */
  void forget(int worker) {
    for (int member = 0; member < links.size(); member++) {
      ProposalReceiver seat = links.get(member).receptions().get(worker);
      if (seat != null) {
        seat.restoreAllowance();
        pace.forget(member);
        logged.remove(member);
      }
    }
  }
}
