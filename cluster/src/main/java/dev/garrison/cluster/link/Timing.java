package dev.garrison.cluster.link;

import java.time.Duration;

/**
 * The time limits of a connection.
 *
 * @param greeting for the handshake of TLS and the greeting together
 * @param ping the interval of pings
 * @param silence after which the other end counts as lost
 */
record Timing(Duration greeting, Duration ping, Duration silence) {
  static final Timing DEFAULT =
      new Timing(Duration.ofSeconds(10), Duration.ofSeconds(5), Duration.ofSeconds(20));

  Timing withGreeting(Duration within) {
    return new Timing(within, ping, silence);
  }
}
