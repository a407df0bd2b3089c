package dev.garrison.cluster.peers;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.dial.Backoff;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.dial.Reasons;
import dev.garrison.cluster.peers.proto.Hello;
import dev.garrison.cluster.peers.proto.ToPeer;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.wire.Frame;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Dials a neighbour, and again whenever the connection has ended. Any thread. */
final class PeerCaller implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final int END_SECONDS = 5;

  /** Longest pause before a neighbour that is down is dialled: it cannot dial when it is back. */
  private static final long REDIAL_MILLIS = 1000;

  private final NodeAddress address;
  private final Dialler dialler;
  private final Account account;
  private final int window;
  private final Hello hello;
  private final PeerLine.Desk desk;
  private final ScheduledExecutorService clock;
  private final Backoff backoff = new Backoff(new SplittableRandom());
  private Optional<ManagedChannel> channel = Optional.empty();
  private boolean stopped;
  private String told = "";

  /**
   * @param window for HTTP/2's flow control, in bytes
   * @param desk decides whether the right one has answered
   * @param clock closed by the caller, before this
   */
  PeerCaller(
      NodeAddress address,
      Optional<Credentials> own,
      Account account,
      int window,
      Hello hello,
      PeerLine.Desk desk,
      ScheduledExecutorService clock) {
    this.address = address;
    this.dialler = new Dialler(address, own);
    this.account = account;
    this.window = window;
    this.hello = hello;
    this.desk = desk;
    this.clock = clock;
  }

  void dial() {
    ClientCall<Frame<ToPeer>, Frame<ToPeer>> call;
    CompletableFuture<Void> callEnded = new CompletableFuture<>();
    synchronized (this) {
      if (stopped) {
        return;
      }
      ManagedChannel opened = dialler.peerChannel(account, window, callEnded);
      channel = Optional.of(opened);
      call =
          opened.newCall(PeerMethod.TALK, CallOptions.DEFAULT.withOnReadyThreshold(PeerNode.AHEAD));
    }
    PeerLine line = new PeerLine(new DialledCall(call), desk);
    call.start(new Listener(line, callEnded), new Metadata());
    line.greet(hello);
    line.request();
  }

  /** Dials no more; the connection there is stays. */
  synchronized void stop() {
    stopped = true;
  }

  private void ended(Status status, boolean answered, Duration lasted) {
    synchronized (this) {
      channel.ifPresent(ManagedChannel::shutdownNow);
      if (stopped) {
        return;
      }
      backoff.lasted(lasted);
      String reason = answered ? Reasons.of(status) : Reasons.ofUnanswered(status);
      boolean refused =
          status.getCode() == Status.Code.INVALID_ARGUMENT
              || reason.startsWith("wrong certificate");
      if (refused && !reason.equals(told)) {
        LOG.warn("{} does not take part with this node: {}", address, reason);
        told = reason;
      }
      long pause = backoff.next().toMillis();
      pause = answered ? pause : Math.min(pause, REDIAL_MILLIS);
      try {
        clock.schedule(this::dial, pause + account.penalty().toMillis(), TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException e) {
        LOG.debug("the node ends while it would dial again", e);
      }
    }
  }

  @Override
  public void close() {
    Optional<ManagedChannel> last;
    synchronized (this) {
      stopped = true;
      last = channel;
    }
    last.ifPresent(open -> {
      open.shutdownNow();
      try {
        open.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private record DialledCall(ClientCall<Frame<ToPeer>, Frame<ToPeer>> call)
      implements PeerLine.Call {
    @Override
    public boolean isReady() {
      return call.isReady();
    }

    @Override
    public void send(Frame<ToPeer> frame) {
      call.sendMessage(frame);
    }

    @Override
    public void request() {
      call.request(1);
    }

    @Override
    public void finish() {
      call.halfClose();
    }

    @Override
    public void cut(Status status) {
      call.cancel(status.getDescription(), null);
    }
  }

  private final class Listener extends ClientCall.Listener<Frame<ToPeer>> {
    private final PeerLine line;
    private final CompletableFuture<Void> callEnded;
    private final long began = System.nanoTime();
    private boolean answered;

    Listener(PeerLine line, CompletableFuture<Void> callEnded) {
      this.callEnded = callEnded;
      this.line = line;
    }

    @Override
    public void onHeaders(Metadata headers) {
      answered = true;
    }

    @Override
    public void onMessage(Frame<ToPeer> frame) {
      line.received(frame);
    }

    @Override
    public void onReady() {
      line.ready();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      callEnded.complete(null);
      line.ended(Reasons.of(status));
      ended(status, answered, Duration.ofNanos(System.nanoTime() - began));
    }
  }
}
