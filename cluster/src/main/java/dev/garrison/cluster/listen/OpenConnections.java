package dev.garrison.cluster.listen;

import com.google.common.base.Ticker;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.util.concurrent.RateLimiter;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.accounts.TokenBucket;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The connections of one listening socket. Each member has room for two, and strangers share a room
 * of their own. No limit is by address, since a proxy gives everybody the same. Thread-safe.
 */
final class OpenConnections {
  private static final Logger LOG = LogManager.getLogger();

  /** A member that restarts may dial before its earlier connection is known to be dead. */
  private static final int PER_MEMBER = 2;

  /** A handshake takes a few milliseconds of the threads that also serve the members. */
  private static final int HANDSHAKES_PER_SECOND = 128;

  /** So few that a slow server finishes handshakes before it begins others, and serves members. */
  private static final int HANDSHAKES_PER_TURN = 4;

  /** What each arriving connection adds to the others' time. A crowd would else only redial. */
  private static final Duration PER_ARRIVAL = Duration.ofMillis(50);

  private record Ends(SocketAddress remote, SocketAddress local) {}

  private final int room;
  private final TokenBucket handshakes;
  private final Map<Ends, Caller> all = new HashMap<>();
  private final AddressHistory history = new AddressHistory();
  private final Strangers strangers = new Strangers(history, new SplittableRandom());
  private final ListMultimap<Account, Caller> members = ArrayListMultimap.create();
  private final RateLimiter warnings = RateLimiter.create(0.1);
  private long dropped;
  private int beginning;

  /**
   * @param room for strangers
   * @param burst handshakes that may begin at once
   */
  OpenConnections(int room, int burst) {
    this.room = room;
    this.handshakes =
        new TokenBucket(burst, HANDSHAKES_PER_SECOND, Duration.ofSeconds(1), Ticker.systemTicker());
  }

  /** Counts a new connection until it closes. If the room is full, it replaces a stranger. */
  synchronized void add(Caller caller) {
    if (strangers.size() >= room) {
      strangers.victim().ifPresent(this::evict);
    }
    Channel channel = caller.channel();
    Ends ends = new Ends(channel.remoteAddress(), channel.localAddress());
    all.put(ends, caller);
    strangers.add(caller);
    var unused = channel.closeFuture().addListener(_ -> remove(ends, caller));
  }

  private void evict(Caller stranger) {
    dropped++;
    if (warnings.tryAcquire()) {
      LOG.warn(
          "a connection from {} is closed, since it has not authenticated: {} such are open ({} dropped so far)",
          stranger.address().getHostAddress(),
          room,
          dropped);
    }
    strangers.remove(stranger);
    stranger.close();
  }

  private synchronized void remove(Ends ends, Caller caller) {
    all.remove(ends, caller);
    strangers.remove(caller);
    caller.account().ifPresent(account -> members.remove(account, caller));
  }

  /** Returns the connection between two addresses; empty if it has closed. */
  synchronized Optional<Caller> find(SocketAddress remote, SocketAddress local) {
    return Optional.ofNullable(all.get(new Ends(remote, local)));
  }

  /** Queues a connection that has sent its first bytes. */
  synchronized void spoke(Caller caller) {
    strangers.spoke(caller);
    beginHandshakes();
  }

  /** Lets queued connections go on, as far as the rate allows. Called regularly. */
  synchronized void beginHandshakes() {
    while (beginning < HANDSHAKES_PER_TURN && strangers.isAnyWaiting() && handshakes.take(1)) {
      Channel next = strangers.serveNext().channel();
      beginning++;
      // Scheduled tasks wait for the event loop's next turn, in which it reads its sockets first
      var unused = next.eventLoop().schedule(() -> begin(next), 0, TimeUnit.SECONDS);
    }
  }

  private void begin(Channel channel) {
    channel.pipeline().fireUserEventTriggered(HandshakeGate.Signal.OPEN);
    synchronized (this) {
      beginning--;
      beginHandshakes();
    }
  }

  /** Prefers the address from which a member has proved its identity to those of strangers. */
  synchronized void vouch(Caller caller, Account member) {
    strangers.vouch(member, caller.address());
  }

  /** Lifts all limits from a connection. */
  synchronized void trust(Caller caller) {
    strangers.remove(caller);
    caller.trust();
  }

  /** Counts a connection as a member's, unless it has an owner already. */
  synchronized void assign(Caller caller, Account account) {
    if (caller.account().isPresent() || !caller.channel().isOpen()) {
      return;
    }
    List<Caller> own = members.get(account);
    if (own.size() >= PER_MEMBER) {
      // Of two calls, the older is the one that has joined
      Caller spare = own.stream().filter(old -> !old.isInCall()).findFirst().orElse(own.getLast());
      own.remove(spare);
      spare.close();
      account.warn("has opened a third connection, so another is closed");
    }
    strangers.remove(caller);
    vouch(caller, account);
    caller.assign(account);
    own.add(caller);
  }

  /** Closes the connections whose time is up. Called regularly. */
  synchronized void check() {
    history.forgetRevoked();
    Duration extra =
        PER_ARRIVAL.multipliedBy(all.values().stream().filter(Caller::isArriving).count());
    all.values().forEach(caller -> caller.check(extra));
  }
}
