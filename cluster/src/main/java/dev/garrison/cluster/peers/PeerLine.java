package dev.garrison.cluster.peers;

import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.TrafficMeter;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.peers.proto.Farewell;
import dev.garrison.cluster.peers.proto.Hello;
import dev.garrison.cluster.peers.proto.ToPeer;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PieceSource;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * One connection with a neighbour, whichever end dialled. Any thread sends; gRPC's thread for this
 * connection receives.
 */
final class PeerLine implements Outbox.Line<ToPeer> {
  private static final Logger LOG = LogManager.getLogger();

  /** Vectors that may wait for the network: a node may be one step ahead of a neighbour. */
  private static final int WAITING = 2;

  /** The call, at either end. */
  interface Call {
    boolean isReady();

    void send(Frame<ToPeer> frame);

    /** Reads another frame. */
    void request();

    /** Ends in order once all is sent. */
    void finish();

    /** Ends at once. */
    void cut(Status status);
  }

  /** Finds out who is at the other end. */
  @FunctionalInterface
  interface Desk {
    PeerLink join(PeerLine line, Hello hello) throws BreachException;
  }

  private final Call call;
  private final Desk desk;
  private final Outbox<ToPeer> outbox = new Outbox<>(this);
  private final AtomicInteger waiting = new AtomicInteger();
  private final TrafficMeter traffic = new TrafficMeter();
  private volatile Optional<PeerLink> link = Optional.empty();

  PeerLine(Call call, Desk desk) {
    this.call = call;
    this.desk = desk;
  }

  void greet(Hello own) {
    outbox.send(ToPeer.newBuilder().setHello(own).build());
  }

  /** Reads another frame. */
  void request() {
    call.request();
  }

  /** Called when gRPC can take more. */
  void ready() {
    outbox.pump();
  }

  void received(Frame<ToPeer> frame) {
    traffic.received().add(frame.size());
    try {
      if (link.isEmpty()) {
        link = Optional.of(desk.join(this, hello(frame)));
      } else if (pays(link.get().account(), frame)) {
        take(link.get(), frame);
      } else {
        cut(Status.UNAVAILABLE.withDescription(link.get().account().whyCutOff()));
        return;
      }
      link.get().readOn(this);
    } catch (BreachException e) {
      link.ifPresent(PeerLink::breached);
      cut(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
    } catch (RuntimeException | Error e) {
      LOG.error("a neighbour's frame was not understood; its connection ends", e);
      cut(Status.INTERNAL.withDescription("a bug here"));
    }
  }

  /** Vectors are read only as fast as the node takes them, so only their splitting is charged. */
  private static boolean pays(Account account, Frame<ToPeer> frame) {
    if (frame instanceof IncomingPiece<ToPeer> piece) {
      if (piece.header().offset() == 0 || piece.size() >= Account.FRAME) {
        account.delivered(piece.size());
      }
      return account.charge(Account.FRAME);
    }
    return account.charge(Account.ofMessage(frame.size()));
  }

  private static Hello hello(Frame<ToPeer> frame) throws BreachException {
    if (frame instanceof Frame.Control<ToPeer> control && control.message().hasHello()) {
      return control.message().getHello();
    }
    throw new BreachException("no greeting");
  }

  private void take(PeerLink from, Frame<ToPeer> frame) throws BreachException {
    ToPeer message = frame.messageOr(ToPeer.getDefaultInstance());
    if (frame instanceof IncomingPiece<ToPeer> piece) {
      from.add(this, piece);
    } else if (message.hasFarewell()) {
      from.done(this);
    } else if (message.hasRadius()) {
      from.sees(this, message.getRadius());
    } else if (message.hasWaiting()) {
      from.waits(this, message.getWaiting());
    } else if (frame instanceof Frame.Garbled<ToPeer> garbled) {
      throw new BreachException(garbled.problem());
    } else {
      throw new BreachException("a message out of turn");
    }
  }

  /**
   * Sends a vector after everything before, unless too much waits.
   *
   * @param done called once it is no longer needed; not called if this returns false
   */
  boolean send(int channel, long step, PieceSource source, int length, Runnable done) {
    if (waiting.incrementAndGet() > WAITING) {
      waiting.decrementAndGet();
      return false;
    }
    outbox.send(
        channel,
        step,
        source,
        length,
        () -> {
          waiting.decrementAndGet();
          done.run();
        });
    return true;
  }

  /** Sends bytes that may be no proper message. */
  void sendRaw(byte[] bytes) {
    outbox.sendRaw(bytes);
  }

  /** Says that all nodes within so many edges are up. */
  void announce(int radius) {
    outbox.send(ToPeer.newBuilder().setRadius(radius).build());
  }

  /** Says that the node is held up, unless the other end has stopped reading. */
  void sayWaiting(long round) {
    if (waiting.get() < WAITING) {
      outbox.send(ToPeer.newBuilder().setWaiting(round).build());
    }
  }

  /** Says farewell after everything before, and then ends in order. */
  void farewell() {
    outbox.send(ToPeer.newBuilder().setFarewell(Farewell.getDefaultInstance()).build());
  }

  /** Ends if the other end has not said who it is. */
  void cutUnlessGreeted() {
    if (link.isEmpty()) {
      cut(Status.DEADLINE_EXCEEDED.withDescription("no greeting"));
    }
  }

  /** Ends at once. */
  void cut(Status status) {
    outbox.close(() -> {});
    // Outside the outbox's lock: this may report the end in the same thread
    call.cut(status);
  }

  /** Called once, when the call is over. */
  void ended(String reason) {
    outbox.close(() -> {});
    link.ifPresent(there -> there.left(this, reason));
  }

  @Override
  public boolean isReady() {
    return call.isReady();
  }

  @Override
  public void send(Frame<ToPeer> frame) {
    traffic.sent().add(frame.size());
    link.ifPresent(there -> there.account().sent(frame.size()));
    call.send(frame);
    if (frame instanceof Frame.Control<ToPeer> control && control.message().hasFarewell()) {
      // Nothing may follow, not even a radius that another thread announces just now
      outbox.close(call::finish);
    }
  }

  TrafficCounts traffic() {
    return traffic.counts();
  }
}
