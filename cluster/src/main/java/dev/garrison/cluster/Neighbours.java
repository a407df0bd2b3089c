package dev.garrison.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The neighbours of a node that trains without a server, in other processes. They send each other
 * vectors, and nobody waits for an answer unless it wants to. Any thread; one at a time waits.
 */
public interface Neighbours extends AutoCloseable {
  /** What a neighbour said. Its vector is reused once this is closed. */
  interface Message extends AutoCloseable {
    /** The number that the neighbour gave it, not negative. */
    long step();

    /** Whether the neighbour wants an answer. */
    boolean asks();

    /** Length d; may hold anything. */
    float[] values();

    @Override
    void close();
  }

  /**
   * Waits until all nodes within some edges are up, or a neighbour with the same radius has begun.
   *
   * @param radius number of edges, the same at all nodes; 1 waits for the neighbours only
   * @param patience longest time to wait once there is one
   * @param alone whether that is also the longest time to wait while there is none
   * @param stop ends the wait
   */
  void awaitAll(int radius, Duration patience, boolean alone, BooleanSupplier stop);

  /**
   * The same with a limit, which is ignored unless this is overridden.
   *
   * @param limit if present, the node never begins without a neighbour, and gives up after this
   *     time
   * @throws java.io.UncheckedIOException if it gives up
   */
  default void awaitAll(
      int radius,
      Duration patience,
      boolean alone,
      Optional<Duration> limit,
      BooleanSupplier stop) {
    awaitAll(radius, patience, alone, stop);
  }

  /** Whether a neighbour is connected. */
  boolean isThere(int neighbour);

  /**
   * How often a neighbour has connected so far. What was sent before the last time may be lost, in
   * both directions.
   */
  long connections(int neighbour);

  /** Whether a neighbour has made all its rounds: what it said last stays good. */
  boolean isDone(int neighbour);

  /**
   * Sends a vector to some neighbours. Those that are not connected, or have not yet taken what was
   * sent before, do not get it.
   *
   * @param step not negative
   * @param asks whether they shall answer
   * @param values length d; copied
   * @return how many it is sent to
   */
  int say(long step, boolean asks, float[] values, int... neighbours);

  /** Tells all neighbours that this node is held up in a round. Unless overridden, does nothing. */
  default void sayWaiting(long round) {}

  /** The round in which a neighbour last said that it was held up; negative if it never has. */
  default long waitedIn(int neighbour) {
    return -1;
  }

  /** Sends bytes that are no proper message, for a node that breaks the protocol on purpose. */
  void sayGarbage(byte[] bytes, int... neighbours);

  /**
   * The next message of a neighbour that has arrived whole, in the order in which they were sent.
   * Further ones are read only while few wait here.
   *
   * @return closed by the caller
   */
  Optional<Message> hear(int neighbour);

  /**
   * Waits for a message, or a neighbour that comes or goes, since the last call.
   *
   * @return whether there was one in time
   */
  boolean awaitNews(Duration patience);

  /** How many of a neighbour's messages were no proper ones; each ended its connection. */
  long malformed(int neighbour);

  /** The traffic with all neighbours so far. */
  TrafficCounts traffic();

  /** Sends what is to be sent, within a few seconds, says farewell and ends all connections. */
  @Override
  void close();
}
