package dev.garrison.cluster.internal.hub;

import java.util.Optional;

/** Finds the sites whose proposals keep coming too late to count. One thread at a time. */
final class MissedSteps {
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
  boolean note(int seat, boolean counted) {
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
}
