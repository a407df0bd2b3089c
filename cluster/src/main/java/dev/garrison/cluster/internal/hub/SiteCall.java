package dev.garrison.cluster.internal.hub;

import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.experiments.Evaluation;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A site's call at the server. Its frames go to the {@link Desk} until it has a seat. From then on
 * the pool uses it as if it had dialled a node. gRPC's thread receives; any thread sends.
 */
final class SiteCall extends ClientCall<Frame<ToNode>, Frame<ToServer>> {
  /** Bytes that gRPC may buffer for one site, beside the frame that exceeds them. */
  private static final int AHEAD = 1 << 19;

  private final ServerCall<Frame<ToServer>, Frame<ToNode>> call;
  private final Desk desk;
  private final Outbox<ToNode> greeting = new Outbox<>(new Line());

  /** Held while the pool reads a frame, so that none reaches it after {@link #release}. */
  private final Object receiving = new Object();

  private final AtomicReference<Asked> asked = new AtomicReference<>();
  private volatile ClientCall.Listener<Frame<ToServer>> pool;
  private volatile boolean closed;

  private record Asked(long step, CompletableFuture<Optional<Evaluation>> answer) {}

  SiteCall(ServerCall<Frame<ToServer>, Frame<ToNode>> call, Desk desk) {
    this.call = call;
    this.desk = desk;
    call.setOnReadyThreshold(AHEAD);
    call.sendHeaders(new Metadata());
  }

  /** What gRPC reports to. */
  ServerCall.Listener<Frame<ToServer>> listener() {
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(Frame<ToServer> frame) {
        desk.traffic().received().add(frame.size());
        synchronized (receiving) {
          if (!closed) {
            receive(frame);
          }
        }
      }

      @Override
      public void onReady() {
        if (pool == null) {
          greeting.pump();
        } else {
          pool.onReady();
        }
      }

      @Override
      public void onHalfClose() {
        cancel("it has left", null);
      }

      @Override
      public void onCancel() {
        desk.ended(SiteCall.this, OversizeTracer.cancellation());
      }

      @Override
      public void onComplete() {
        onCancel();
      }
    };
  }

  private void receive(Frame<ToServer> frame) {
    ToServer message =
        frame instanceof Frame.Control<ToServer> control
            ? control.message()
            : ToServer.getDefaultInstance();
    if (pool == null) {
      desk.greeted(this, message);
      return;
    }
    Asked open = asked.get();
    if (message.hasEvaluated() && open != null && open.step() == message.getEvaluated().getStep()) {
      asked.set(null);
      open.answer().complete(scores(message.getEvaluated()));
    }
    pool.onMessage(frame);
  }

  private static Optional<Evaluation> scores(Evaluated claim) {
    return claim.getProblem().isEmpty() && claim.getAccuracy() >= 0 && claim.getAccuracy() <= 1
        ? Optional.of(
            new Evaluation(
                claim.getLoss(),
                claim.hasAccuracy()
                    ? OptionalDouble.of(claim.getAccuracy())
                    : OptionalDouble.empty()))
        : Optional.empty();
  }

  /** Awaits the scores of a step; empty while the site owes earlier ones. */
  Optional<CompletableFuture<Optional<Evaluation>>> expectScores(long step) {
    Asked next = new Asked(step, new CompletableFuture<>());
    return asked.compareAndSet(null, next) ? Optional.of(next.answer()) : Optional.empty();
  }

  /** Sends the task, and reads the answer. */
  void offer(Iterator<ToNode> task) {
    greeting.send(task);
    request(1);
  }

  boolean hasTask() {
    return greeting.isEmpty();
  }

  /** Ends the call. Only the first status counts. */
  synchronized void close(Status status) {
    if (!closed) {
      closed = true;
      call.close(status, new Metadata());
    }
  }

  /** Tells the pool that the closed call is over. Called once, by the desk. */
  void release(Status status) {
    greeting.close(() -> {});
    synchronized (receiving) {
      Optional.ofNullable(asked.get()).ifPresent(open -> open.answer().complete(Optional.empty()));
      if (pool != null) {
        pool.onClose(status, new Metadata());
      }
    }
  }

  @Override
  public void start(ClientCall.Listener<Frame<ToServer>> listener, Metadata headers) {
    pool = listener;
  }

  @Override
  public void request(int messages) {
    call.request(messages);
  }

  @Override
  public void cancel(String why, Throwable cause) {
    desk.ended(this, Status.UNAVAILABLE.withDescription(why));
  }

  @Override
  public void halfClose() {
    cancel("the server has nothing more to send", null);
  }

  @Override
  public boolean isReady() {
    return call.isReady();
  }

  @Override
  public synchronized void sendMessage(Frame<ToNode> frame) {
    if (!closed) {
      desk.traffic().sent().add(frame.size());
      call.sendMessage(frame);
    }
  }

  private final class Line implements Outbox.Line<ToNode> {
    @Override
    public boolean isReady() {
      return call.isReady();
    }

    @Override
    public void send(Frame<ToNode> frame) {
      sendMessage(frame);
    }
  }
}
