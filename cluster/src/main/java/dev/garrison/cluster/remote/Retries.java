package dev.garrison.cluster.remote;

import com.google.common.base.Joiner;
import com.google.common.collect.Lists;
import dev.garrison.cluster.dial.Backoff;
import dev.garrison.cluster.wire.PeerText;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import org.apache.logging.log4j.LogManager;

/**
 * Lets one step ask sites again that answered it without a proposal. The pauses grow, since each
 * request carries the model. One thread.
 */
final class Retries {
  private static final int RETRIES = 3;

  private final List<NodeLink> links;
  private final IntPredicate wanted;
  private final Backoff backoff = new Backoff(new SplittableRandom());
  private OptionalLong due = OptionalLong.empty();
  private int made;

  /** Concerns the workers that {@code wanted} accepts at the time of each call. */
  Retries(List<NodeLink> links, IntPredicate wanted) {
    this.links = links;
    this.wanted = wanted;
  }

  /**
   * The sites that declined the step, or whose answer was malformed. Nodes are never among them.
   */
  List<NodeLink> declined() {
    return links.stream()
        .filter(NodeLink::isSite)
        .filter(link ->
            link.receptions().values().stream()
                .allMatch(one -> wanted.test(one.worker()) && one.isSettled() && one.isFree()))
        .toList();
  }

  /** Opens the step to those sites again, once a pause is over. Called regularly during a wait. */
  void reopenIfDue() {
    List<NodeLink> sites = declined();
    if (due.isPresent() && System.nanoTime() - due.getAsLong() >= 0) {
      sites.forEach(link -> link.receptions().values().forEach(ProposalReceiver::reopen));
      due = OptionalLong.empty();
      made++;
    } else if (due.isEmpty() && !sites.isEmpty()) {
      due = OptionalLong.of(System.nanoTime() + backoff.next().toNanos());
    }
  }

  /**
   * Whether to skip the step, which is then logged: sites still decline it after the retries, and
   * no connected one is at work. If it would need an absent site even with theirs, it waits.
   *
   * @param needed the proposals that the step has yet to take
   */
  boolean giveUp(long step, long needed) {
    List<NodeLink> declined = declined();
    int proposals = 0;
    for (NodeLink link : links) {
      for (ProposalReceiver one : link.receptions().values()) {
        if (one.hasProposed()) {
          proposals++;
        } else if (wanted.test(one.worker()) && link.isReady() && !declined.contains(link)) {
          return false;
        }
      }
    }
    if (made < RETRIES || proposals >= needed || proposals + declined.size() < needed) {
      return false;
    }
    LogManager.getLogger()
        .warn(
            "step {}: {} sent no valid proposal in {} tries; with --min-sites the step would wait",
            step,
            PeerText.clean(Joiner.on(", ").join(Lists.transform(declined, NodeLink::node))),
            made + 1);
    return true;
  }
}
