package dev.garrison.sites.server;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.pools.InboundCall;
import dev.garrison.cluster.pools.ModelSender;
import dev.garrison.cluster.sites.proto.FinalModelReceived;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.experiments.Parameters;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/**
 * A site's call at the server. Its frames go to the {@link SiteRegistry} until it has a seat. From
 * then on the pool uses it as if it had dialled a node. gRPC's thread receives; any thread sends.
 */
final class SiteCall extends ClientCall<Frame<ToNode>, Frame<ToServer>> implements InboundCall {
  /** Bytes that gRPC may buffer for one site, beside the frame that exceeds them. */
  static final int AHEAD = 1 << 19;

  private final ServerCall<Frame<ToServer>, Frame<ToNode>> call;
  private final SiteRegistry registry;
  private final Account account;
  private final ModelSender sender = new ModelSender(new Outbox<>(this, bytes -> {}));
  private final ScoreRequests scores = new ScoreRequests(sender, why -> cancel(why, null));
  private final CompletableFuture<String> receipt = new CompletableFuture<>();
  private final LongAdder moved = new LongAdder();

  /** Held while the pool reads a frame, so that none reaches it after {@link #release}. */
  private final Object receiving = new Object();

  private volatile OptionalLong finalStep = OptionalLong.empty();
  private volatile ClientCall.Listener<Frame<ToServer>> pool;
  private volatile boolean closed;
  private volatile boolean mayReturn;
  private volatile String problem = "";
  private volatile LongConsumer claims = examples -> {};

  SiteCall(
      ServerCall<Frame<ToServer>, Frame<ToNode>> call, SiteRegistry registry, Account account) {
    this.account = account;
    this.call = call;
    this.registry = registry;
    call.setOnReadyThreshold(AHEAD);
    call.sendHeaders(new Metadata());
  }

  /** What gRPC reports to. */
  ServerCall.Listener<Frame<ToServer>> listener() {
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(Frame<ToServer> frame) {
        registry.traffic().received().add(frame.size());
        moved.add(frame.size());
        synchronized (receiving) {
          if (!closed) {
            receive(frame);
          }
        }
      }

      @Override
      public void onReady() {
        sender.outbox().pump();
      }

      @Override
      public void onHalfClose() {
        cancel("it has left", null);
      }

      @Override
      public void onCancel() {
        registry.ended(SiteCall.this, OversizeTracer.cancellation());
      }

      @Override
      public void onComplete() {
        onCancel();
      }
    };
  }

  private void receive(Frame<ToServer> frame) {
    ToServer message = frame.messageOr(ToServer.getDefaultInstance());
    if ((message.hasEvaluated() && scores.answered(message.getEvaluated()))
        || (message.hasFinalModelReceived() && confirms(message.getFinalModelReceived()))) {
      requestIfPaid(frame);
    } else if (pool == null || message.hasLeaving()) {
      registry.received(this, message);
    } else if (message.hasAnswered()) {
      if (message.getAnswered().getExamples() != 0) {
        claims.accept(message.getAnswered().getExamples());
      }
      problem = message.getAnswered().getProblem();
      // Such changes are no failure of the worker
      pool.onMessage(
          FrozenChanges.areIn(problem)
              ? new Frame.Control<>(
                  message.toBuilder()
                      .setAnswered(message.getAnswered().toBuilder().clearProblem())
                      .build())
              : frame);
    } else {
      pool.onMessage(frame);
    }
  }

  private void requestIfPaid(Frame<ToServer> frame) {
    if (account.charge(Account.ofMessage(frame.size()))) {
      request(1);
    } else {
      cancel(account.whyCutOff(), null);
    }
  }

  /** Reports the number of examples that an answer claims, before the pool has that answer. */
  void claimsTo(LongConsumer listener) {
    claims = listener;
  }

  /** That of the site's latest answer to a step; mostly empty. */
  String problem() {
    return problem;
  }

  private boolean confirms(FinalModelReceived received) {
    return finalStep.equals(OptionalLong.of(received.getStep()))
        && receipt.complete(PeerText.clean(received.getProblem()));
  }

  @Override
  public ModelSender sender() {
    return sender;
  }

  @Override
  public boolean isScoring() {
    return scores.isAwaited();
  }

  Account account() {
    return account;
  }

  ScoreRequests scores() {
    return scores;
  }

  void sendFinal(long step, Parameters model) {
    finalStep = OptionalLong.of(step);
    sender.sendFinal(step, model);
  }

  /** Completes when the site confirms the final model, with its problem or an empty text. */
  CompletableFuture<String> receipt() {
    return receipt;
  }

  /** Bytes of the frames in both directions so far. */
  long moved() {
    return moved.sum();
  }

  boolean isClosed() {
    return closed;
  }

  /** Whether the closed call may be followed by another of its member. */
  boolean mayReturn() {
    return mayReturn;
  }

  /** Ends the call. Only the first status counts. */
  synchronized void close(Status status) {
    if (!closed) {
      mayReturn =
          status.getCode() != Status.Code.FAILED_PRECONDITION
              && status.getCode() != Status.Code.PERMISSION_DENIED;
      closed = true;
      call.close(status, new Metadata());
    }
  }

  /** Tells the pool that the closed call is over. Called once, by the registry. */
  void release(Status status) {
    sender.outbox().close(() -> {});
    synchronized (receiving) {
      scores.close();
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
    registry.ended(this, Status.UNAVAILABLE.withDescription(why));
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
      registry.traffic().sent().add(frame.size());
      moved.add(frame.size());
      account.sent(frame.size());
      call.sendMessage(frame);
    }
  }
}
