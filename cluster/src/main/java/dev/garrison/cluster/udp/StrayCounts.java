package dev.garrison.cluster.udp;

import java.util.Optional;

/**
 * Counts of datagrams that belong to no worker.
 *
 * @param unknown with an impossible length, or from a node that is not admitted
 * @param forged not made with the node's current key, or damaged
 * @param replayed with a sequence number that was already used, or is too old to tell
 */
public record StrayCounts(long unknown, long forged, long replayed) {
  /**
   * One line about them, since somebody may have tried to speak for a worker; empty for none.
   * Networks duplicate datagrams by themselves, so replayed ones are no reason for it.
   */
  public Optional<String> warning() {
    return unknown + forged == 0
        ? Optional.empty()
        : Optional.of(
            "datagrams that no node of the run had sent, none used: %d of another form, %d forged or damaged"
                .formatted(unknown, forged));
  }
}
