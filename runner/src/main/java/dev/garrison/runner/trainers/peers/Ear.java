package dev.garrison.runner.trainers.peers;

import dev.garrison.cluster.Neighbours;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * What a node has from one neighbour where all exchange at the end of each round. It waits for a
 * neighbour that has not reached its round. One that was late is waited for again after it has made
 * some rounds, and more each time, so that nobody holds up the others again and again. One thread.
 */
final class Ear implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final int LONGEST = 10;

  /** Messages that are read at a time, so that a flood cannot hold the node. */
  private static final int BURST = 1024;

  private final Neighbours neighbours;
  private final int neighbour;
  private Optional<Neighbours.Message> latest = Optional.empty();
  private boolean used;
  private int late;
  private long probation;
  private long malformed;

  /** Rounds that the neighbour has made during the node's current one. */
  private long made;

  /** How often the neighbour had connected when the node's previous round ended. */
  private long connections;

  Ear(Neighbours neighbours, int neighbour) {
    this.neighbours = neighbours;
    this.neighbour = neighbour;
  }

  /** The round that the neighbour claims; −1 before its first message. */
  long reached() {
    return latest.map(Neighbours.Message::step).orElse(-1L);
  }

  /** Reads up to a round's message. A neighbour that talks nonsense is as one that is late. */
  void listen(long round) {
    if (neighbours.malformed(neighbour) > malformed) {
      malformed = neighbours.malformed(neighbour);
      postpone();
    }
    for (int k = 0; k < BURST && reached() != round && read(); k++) {}
  }

  /** Reads all that has come. */
  void drain() {
    for (int k = 0; k < BURST && read(); k++) {}
  }

  private boolean read() {
    Optional<Neighbours.Message> next = neighbours.hear(neighbour);
    if (next.isEmpty()) {
      return false;
    }
    if (next.get().step() > reached()) {
      made++;
      probation = Math.max(0, probation - 1);
    }
    close();
    latest = next;
    used = false;
    return true;
  }

  /** Whether the node should wait; also for a neighbour that is gone, since it may restart. */
  boolean isAwaited(long round) {
    return probation == 0
        && reached() < round
        && neighbours.connections(neighbour) > 0
        && !neighbours.isDone(neighbour);
  }

  /** Whether the neighbour has a reason to be late: it waits itself, or has just connected. */
  boolean isExcused(long round) {
    return neighbours.isThere(neighbour)
        && (neighbours.connections(neighbour) > connections
            || neighbours.waitedIn(neighbour) >= Math.max(0, round - 1));
  }

  /** The neighbour was waited for in vain. One that is catching up is waited for again. */
  void tooLate() {
    if (made < 2) {
      LOG.warn("node {} is late; it is not waited for until it makes rounds again", neighbour);
      postpone();
    }
  }

  private void postpone() {
    late = Math.min(late + 1, LONGEST);
    probation = 1L << late;
  }

  /** The latest message; null if it is so old that it would set the node back. */
  float[] recent(long round) {
    return latest.isPresent() && reached() >= round - Rejoining.NEAR ? latest.get().values() : null;
  }

  /** Whether there is a message of the round, or a recent one that has not counted yet. */
  boolean hasNews(long round) {
    return reached() == round || (!used && recent(round) != null);
  }

  /**
   * What the neighbour says in a round; null if it is not heard.
   *
   * @param alone whether nobody has news. Only then does a message of a later round count again,
   *     since it holds the model in place.
   */
  float[] take(long round, boolean alone) {
    boolean counts = hasNews(round) || (alone && reached() > round);
    used = true;
    made = 0;
    connections = neighbours.connections(neighbour);
    return counts ? recent(round) : null;
  }

  @Override
  public void close() {
    latest.ifPresent(Neighbours.Message::close);
    latest = Optional.empty();
  }
}
