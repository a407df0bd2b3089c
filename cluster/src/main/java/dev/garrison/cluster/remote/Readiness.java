package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.pools.InboundRoute;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Waits for the nodes of a run, and describes which are missing. Only the training loop calls it.
 *
 * @param needed number of workers without which a run does not start
 * @param board wakes up when a node becomes ready
 */
record Readiness(ImmutableList<NodeLink> links, int needed, PendingAnswers board) {
  /** How often a wait checks whether the run is to stop. */
  static final Duration GLANCE = Duration.ofMillis(100);

  private static final Logger LOG = LogManager.getLogger();
  private static final int MOST_NAMED = 5;

  /**
   * Waits until every node is ready or has refused. Once there are enough, it waits for the rest
   * only as long as {@code patience}, so that no node can keep a run from starting; late nodes join
   * later.
   *
   * @param patience how long to wait for the other nodes once there are enough
   * @param longest how long to wait for enough of them; empty for no limit
   * @param stopAsked whether the run is to stop, which ends the wait
   * @throws UserException if every node refuses
   * @throws java.io.UncheckedIOException if there are not enough after the longest wait
   */
  void await(Duration patience, Optional<Duration> longest, BooleanSupplier stopAsked) {
    Waiting waiting = Waiting.forCluster(longest);
    long enoughSince = 0;
    boolean warned = false;
    while (!links.isEmpty() && !stopAsked.getAsBoolean()) {
      if (links.stream().allMatch(link -> link.refusal().isPresent())) {
        NodeLink first = links.get(0);
        throw new UserException(first.node() + ": refuses: " + first.refusal().orElseThrow());
      }
      List<NodeLink> missing =
          links.stream().filter(link -> !link.isReady() && link.refusal().isEmpty()).toList();
      boolean enough = workersThere() >= needed;
      if (missing.isEmpty() && enough) {
        return;
      }
      if (missing.isEmpty() && !warned) {
        warned = true;
        LOG.warn(
            "too few nodes accept the run; it begins once you have removed the cause of their refusals, and Ctrl-C or --max-wait ends the wait");
      }
      enoughSince = !enough ? 0 : enoughSince == 0 ? System.nanoTime() : enoughSince;
      if (enoughSince != 0 && System.nanoTime() - enoughSince > patience.toNanos()) {
        LOG.warn("beginning without {} of {} nodes", missing.size(), links.size());
        return;
      }
      waiting.look(this::toString);
      board.awaitPoke(GLANCE);
    }
  }

  private int workersThere() {
    return links.stream().filter(NodeLink::isReady).mapToInt(l -> l.receptions().size()).sum();
  }

  /**
   * Names the sites that owe this step a proposal; empty if the workers are on nodes.
   *
   * @param declined those that answered without one
   */
  Optional<String> sites(List<NodeLink> declined) {
    String awaited =
        links.stream()
            .filter(link -> link.node() instanceof InboundRoute)
            .filter(link ->
                declined.contains(link)
                    || !link.receptions().values().stream().allMatch(ProposalReceiver::isSettled))
            .map(link ->
                link.node()
                    + (declined.contains(link) ? " (answered without a valid proposal)" : ""))
            .collect(Collectors.joining(", "));
    return awaited.isEmpty()
        ? Optional.empty()
        : Optional.of("waiting for " + PeerText.clean(awaited));
  }

  /** Describes how many nodes are ready and which are missing. */
  @Override
  public String toString() {
    return awaited(List.of());
  }

  /** Says whom a step waits for; see {@link #sites}. */
  String awaited(List<NodeLink> declined) {
    return sites(declined).orElseGet(this::nodes);
  }

  private String nodes() {
    List<NodeLink> away = links.stream().filter(link -> !link.isReady()).toList();
    Map<Boolean, List<NodeLink>> refuses =
        away.stream().collect(Collectors.partitioningBy(link -> link.refusal().isPresent()));
    return "waiting for nodes: %d of %d are ready, with %d workers; the run needs at least %d workers%s%s%s"
        .formatted(
            links.size() - away.size(),
            links.size(),
            workersThere(),
            needed,
            named("missing", refuses.get(false)),
            named("refusing the run", refuses.get(true)),
            named("no answer from", links.stream().filter(Readiness::owesAnswer).toList()));
  }

  private static boolean owesAnswer(NodeLink link) {
    return link.receptions().values().stream().anyMatch(ProposalReceiver::owesAnswer);
  }

  private static String named(String what, List<NodeLink> some) {
    return some.isEmpty()
        ? ""
        : "; " + what + ": " + Phrases.firstFew(some, MOST_NAMED, link -> link.node().toString());
  }
}
