package dev.garrison.cluster.listen;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.accounts.FrameMeter;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/** An accepted connection: whose it is, who pays for it, and when it closes. Thread-safe. */
final class Caller {
  /** What a connection may cost outside a member's call. It suffices for a few short calls. */
  private static final long OWN_ALLOWANCE = 192L * Account.FRAME;

  private final Channel channel;
  private final InetAddress address;
  private final Duration silence;
  private Optional<Account> account = Optional.empty();
  private boolean trusted;
  private boolean inCall;
  private boolean arriving = true;
  private boolean largeFrames;
  private long allowance = OWN_ALLOWANCE;

  /** When it closes, unless it has a call then. */
  private long deadline;

  /** Takes a connection that may be open for {@code silence} without a call. */
  Caller(Channel channel, InetSocketAddress from, Duration silence) {
    this.channel = channel;
    this.address = from.getAddress();
    this.silence = silence;
    this.deadline = System.nanoTime() + silence.toNanos();
  }

  Channel channel() {
    return channel;
  }

  InetAddress address() {
    return address;
  }

  synchronized Optional<Account> account() {
    return account;
  }

  synchronized void assign(Account member) {
    account = Optional.of(member);
  }

  /** Lifts all limits. */
  synchronized void trust() {
    trusted = true;
  }

  /** Starts the time for its first call, since its handshake is done. */
  synchronized void secured() {
    deadline = System.nanoTime() + silence.toNanos();
  }

  /** Whether its first call is still to come. */
  synchronized boolean isArriving() {
    return arriving && !trusted;
  }

  synchronized boolean isInCall() {
    return inCall;
  }

  /** Begins its one call, or returns why that is refused. */
  synchronized Optional<String> beginCall() {
    Optional<String> refusal =
        inCall ? Optional.of("a connection has one call") : account.flatMap(Account::beginCall);
    if (refusal.isPresent()) {
      closeSoon();
    } else {
      inCall = true;
      arriving = false;
      allowance = account.isPresent() ? OWN_ALLOWANCE : allowance;
    }
    return refusal;
  }

  synchronized void allowLargeFrames() {
    if (!largeFrames) {
      largeFrames = true;
      channel.eventLoop().execute(() -> LargeFrames.allow(channel));
    }
  }

  synchronized void endCall() {
    inCall = false;
    deadline = System.nanoTime() + FrameMeter.GRACE.toNanos();
  }

  private void closeSoon() {
    arriving = false;
    long now = System.nanoTime();
    deadline = now + Math.min(deadline - now, FrameMeter.GRACE.toNanos());
  }

  /** Counts a stranger's bytes, since gRPC would buffer a whole window of them. */
  synchronized void received(int bytes) {
    allowance -= account.isPresent() ? 0 : bytes;
  }

  /** As {@link Account#charge}. A member that is cut off can still connect, and hear why. */
  synchronized boolean charge(long bytes) {
    if (inCall && account.isPresent()) {
      return account.get().charge(bytes);
    }
    allowance -= bytes;
    return trusted || allowance >= 0;
  }

  /**
   * Closes the connection if its time is up, whatever the other end reads. Called regularly.
   *
   * @param extra time for a connection that is arriving
   */
  synchronized void check(Duration extra) {
    if (account.filter(Account::isRevoked).isPresent()) {
      closeSoon();
    }
    if (!trusted && !inCall && System.nanoTime() - deadline > (arriving ? extra.toNanos() : 0)) {
      close();
    }
  }

  /** Closes it past gRPC's handlers, which would wait for the other end to finish its call. */
  void close() {
    channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
  }
}
