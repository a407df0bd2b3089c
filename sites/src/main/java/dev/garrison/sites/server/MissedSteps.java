package dev.garrison.sites.server;

import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.wire.PeerText;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Finds the sites whose proposals keep coming too late to count. One thread at a time. */
final class MissedSteps {
  private static final Logger LOG = LogManager.getLogger();

  /** Fewer may be chance, or the start of a site. */
  private static final int LEAST = 10;

  private final long[] due;
  private final long[] missed;
  private final boolean[] reported;

  MissedSteps(int seats) {
    due = new long[seats];
    missed = new long[seats];
    reported = new boolean[seats];
  }

  /** Notes a step for which a connected site was drawn; returns true when it first has a remark. */
  private boolean note(int seat, boolean counted) {
    due[seat]++;
    missed[seat] += counted ? 0 : 1;
    boolean first = !reported[seat] && remark(seat).isPresent();
    reported[seat] |= first;
    return first;
  }

  /** What to say of a site that has missed most of its steps. */
  Optional<String> remark(int seat) {
    return missed[seat] >= LEAST && 2 * missed[seat] > due[seat]
        ? Optional.of(
            "this site counted in only %d of %d steps; if it is slow, a --step-timeout at the server above the time of its round would include it"
                .formatted(due[seat] - missed[seat], due[seat]))
        : Optional.empty();
  }

  /** A seat has a new holder. */
  void forget(int seat) {
    due[seat] = 0;
    missed[seat] = 0;
    reported[seat] = false;
  }

  /** Notes who counted in a step, and warns both ends when a site first has a remark. */
  void noteStep(StepRequest request, StepResults results, Seats seats, SiteRegistry registry) {
    BitSet counted = new BitSet(due.length);
    results.answers().forEach(answer -> counted.set(answer.worker()));
    for (int seat = 0; seat < due.length; seat++) {
      if (request.includes(seat) && seats.isPresent(seat) && note(seat, counted.get(seat))) {
        String remark = remark(seat).orElseThrow();
        LOG.warn("{}: {}", PeerText.clean(seats.describe(seat)), remark);
        OptionalInt late = OptionalInt.of(seat);
        registry.joined().stream()
            .filter(site -> site.seat.equals(late))
            .forEach(site -> site.tell(remark));
      }
    }
  }
}
