package dev.garrison.cluster.peers;

import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.peers.proto.ToPeer;
import dev.garrison.cluster.wire.IncomingPiece;
import io.grpc.Status;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * What there is with one neighbour over all of its connections. The latest connection counts. Any
 * thread.
 */
final class PeerLink {
  private static final Logger LOG = LogManager.getLogger();

  private final String name;
  private final Mailbox mailbox;
  private final News news;
  private final Account account;
  private Optional<PeerLine> line = Optional.empty();
  private TrafficCounts earlier = TrafficCounts.NONE;
  private boolean paused;
  private boolean done;
  private boolean missed;
  private boolean leaving;
  private int radius;
  private int announced;
  private long malformed;
  private long connections;
  private long losses;
  private long waitedIn = -1;

  /**
   * @param name of the neighbour, for messages
   */
  PeerLink(String name, Account account, Mailbox mailbox, News news) {
    this.account = account;
    this.name = name;
    this.mailbox = mailbox;
    this.news = news;
  }

  /** Takes a new connection, in the place of the one there may be. */
  void join(PeerLine next) throws BreachException {
    Optional<PeerLine> old;
    int own;
    synchronized (this) {
      if (account.penalty().isPositive()) {
        throw new BreachException(account.whyCutOff());
      }
      old = line;
      old.ifPresent(this::count);
      line = Optional.of(next);
      connections++;
      mailbox.interrupt();
      paused = false;
      done = false;
      radius = 0;
      waitedIn = -1;
      own = announced;
      if (missed) {
        LOG.info("{} is back", name);
      }
      missed = false;
    }
    old.ifPresent(before -> before.cut(Status.CANCELLED.withDescription("it connected anew")));
    if (own > 0) {
      next.announce(own);
    }
    news.came();
  }

  private void count(PeerLine gone) {
    earlier = earlier.plus(gone.traffic());
  }

  private synchronized boolean isCurrent(PeerLine one) {
    return line.filter(one::equals).isPresent();
  }

  void add(PeerLine from, IncomingPiece<ToPeer> piece) throws BreachException {
    if (isCurrent(from) && mailbox.add(piece)) {
      news.came();
    }
  }

  /** Reads another frame as soon as there is room for it. */
  synchronized void readOn(PeerLine from) {
    if (mailbox.isFull()) {
      paused = true;
    } else {
      from.request();
    }
  }

  Optional<Neighbours.Message> hear() {
    Optional<Neighbours.Message> next = mailbox.poll();
    synchronized (this) {
      if (paused && next.isPresent()) {
        paused = false;
        line.ifPresent(PeerLine::request);
      }
    }
    return next;
  }

  /** The neighbour says that all nodes within so many edges of it are up. */
  synchronized void sees(PeerLine from, int edges) {
    if (isCurrent(from) && edges > radius) {
      radius = edges;
      news.came();
    }
  }

  /** The greatest such number; −1 if the neighbour itself is still awaited. */
  synchronized int radius() {
    return line.isPresent() || done ? radius : -1;
  }

  /** Tells the neighbour this node's radius if it has grown, and again at each new connection. */
  void announce(int edges) {
    Optional<PeerLine> now;
    synchronized (this) {
      if (edges <= announced) {
        return;
      }
      announced = edges;
      now = line;
    }
    now.ifPresent(open -> open.announce(edges));
  }

  /** The neighbour says that it is held up in a round. */
  synchronized void waits(PeerLine from, long round) {
    if (isCurrent(from)) {
      waitedIn = round;
    }
  }

  synchronized long waitedIn() {
    return waitedIn;
  }

  /** The neighbour has made all its rounds. */
  synchronized void done(PeerLine from) {
    done |= isCurrent(from);
    news.came();
  }

  /** The neighbour broke the protocol: it may come back, but not at once. */
  synchronized void breached() {
    malformed++;
    account.breach("sent a malformed message");
    news.came();
  }

  Account account() {
    return account;
  }

  void left(PeerLine gone, String reason) {
    synchronized (this) {
      if (!isCurrent(gone)) {
        return;
      }
      count(gone);
      line = Optional.empty();
      mailbox.interrupt();
      if (!done && !leaving) {
        losses++;
        // Ever more seldom, since some come and go all the time
        missed = Long.bitCount(losses) == 1;
        if (missed) {
          LOG.warn(
              "{} is gone{}: {}",
              name,
              losses == 1 ? "" : " (" + losses + " times so far)",
              reason);
        }
      }
    }
    news.came();
  }

  /** Says that this node has made all its rounds. */
  void farewell() {
    Optional<PeerLine> last;
    synchronized (this) {
      leaving = true;
      last = line;
    }
    last.ifPresent(PeerLine::farewell);
  }

  synchronized Optional<PeerLine> line() {
    return line;
  }

  String name() {
    return name;
  }

  synchronized long connections() {
    return connections;
  }

  synchronized boolean isDone() {
    return done;
  }

  synchronized long malformed() {
    return malformed;
  }

  synchronized TrafficCounts traffic() {
    return line.map(now -> earlier.plus(now.traffic())).orElse(earlier);
  }
}
