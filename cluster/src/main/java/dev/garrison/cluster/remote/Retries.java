package dev.garrison.cluster.remote;

import dev.garrison.cluster.dial.Backoff;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/**
 * Lets one step ask sites again that answered it without a proposal. Skipping the step instead
 * would let one site use up the run. The pauses grow, since each request carries the model. One
 * thread.
 */
final class Retries {
  private final List<NodeLink> links;
  private final IntPredicate wanted;
  private final Backoff backoff = new Backoff(new SplittableRandom());
  private OptionalLong due = OptionalLong.empty();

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
        .filter(
            link ->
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
    } else if (due.isEmpty() && !sites.isEmpty()) {
      due = OptionalLong.of(System.nanoTime() + backoff.next().toNanos());
    }
  }
}
