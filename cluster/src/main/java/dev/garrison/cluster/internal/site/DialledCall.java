package dev.garrison.cluster.internal.site;

import com.google.common.base.Preconditions;
import dev.garrison.cluster.internal.federation.SiteMethods;
import dev.garrison.cluster.internal.proto.Hello;
import dev.garrison.cluster.internal.proto.Joined;
import dev.garrison.cluster.node.NodeHost;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.cluster.wire.proto.Refused;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.UserException;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A site's call. The site's thread reads the task from it. After that a node serves it as if the
 * server had dialled. Everything that leaves the site passes here, and no error's text does: it
 * could quote an example.
 */
final class DialledCall extends ServerCall<Frame<ToNode>, Frame<ToServer>> {
  private static final String FAILED = "the reason is printed at the site";
  private static final int STATE_VECTORS = 8;

  private final ClientCall<Frame<ToServer>, Frame<ToNode>> call;
  private final BlockingQueue<Optional<ToNode>> greeting = new LinkedBlockingQueue<>();
  private final CompletableFuture<Status> status = new CompletableFuture<>();
  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private final AtomicBoolean evaluating = new AtomicBoolean();
  private volatile ServerCall.Listener<Frame<ToNode>> node;
  private long dimension;
  private int examples;
  private int stateVectors;
  private boolean halfClosed;

  DialledCall(Channel channel) {
    call = channel.newCall(SiteMethods.JOIN, CallOptions.DEFAULT.withOnReadyThreshold(1 << 20));
    call.start(new Receiver(), new Metadata());
    send(ToServer.newBuilder().setHello(Hello.newBuilder().addProtocols(SiteMethods.PROTOCOL)));
  }

  /**
   * The next message before {@link #serve}; an empty one stands for any other frame.
   *
   * @throws io.grpc.StatusRuntimeException if the call has ended, or nothing comes for a minute
   */
  ToNode next() throws InterruptedException {
    call.request(1);
    Optional<ToNode> message =
        Objects.requireNonNullElse(greeting.poll(1, TimeUnit.MINUTES), Optional.empty());
    return message.orElseThrow(
        () ->
            status
                .getNow(Status.DEADLINE_EXCEEDED.withDescription("it does not answer"))
                .asRuntimeException());
  }

  /** Hands the call to a node, and opens a run there. */
  void serve(NodeHost host, Open open, int claim) {
    dimension = open.getDimension();
    examples = claim;
    node = host.accept(this);
    node.onMessage(new Frame.Control<>(ToNode.newBuilder().setOpen(open).build()));
  }

  /**
   * Waits for the end of a served call.
   *
   * @throws UserException if this end gave up
   */
  Status await() {
    CompletableFuture.anyOf(status, failure).join();
    if (failure.isDone()) {
      throw new UserException(failure.join());
    }
    return status.join();
  }

  /** Tells the server that the site gives up, and waits a moment for it to hear that. */
  void refuse(String reason) {
    synchronized (this) {
      send(
          ToServer.newBuilder().setRefused(Refused.newBuilder().setReason(reason + "; " + FAILED)));
      halfClosed = true;
      call.halfClose();
    }
    failure.complete(reason);
    call.request(Integer.MAX_VALUE);
    status.copy().completeOnTimeout(Status.CANCELLED, 2, TimeUnit.SECONDS).join();
  }

  /** Ends the node's run, once the channel is shut down. */
  void release() {
    status.join();
    if (node != null) {
      node.onCancel();
    }
  }

  @Override
  public void sendMessage(Frame<ToServer> frame) {
    if (!(frame instanceof Frame.Control<ToServer> control)) {
      send(frame);
      return;
    }
    ToServer.Builder message = control.message().toBuilder();
    if (message.hasRefused()) {
      failure.complete(message.getRefused().getReason());
      return;
    }
    if (message.hasReady()) {
      message.setJoined(
          Joined.newBuilder()
              .setExamples(examples)
              .setKernelFallback(message.getReady().getKernelFallback()));
    } else if (!message.getAnswered().getProblem().isEmpty()) {
      message.getAnsweredBuilder().setProblem(FAILED);
    } else if (message.hasEvaluated()) {
      evaluating.set(false);
      if (!message.getEvaluated().getProblem().isEmpty()) {
        message.getEvaluatedBuilder().setProblem(FAILED);
      }
    }
    send(message);
  }

  private void send(ToServer.Builder message) {
    send(new Frame.Control<>(message.build()));
  }

  private synchronized void send(Frame<ToServer> frame) {
    if (!halfClosed) {
      call.sendMessage(frame);
    }
  }

  /** The node's first request is for the message that {@link #serve} gives it. */
  @Override
  public void request(int messages) {
    if (node != null) {
      call.request(messages);
    }
  }

  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public boolean isReady() {
    return call.isReady();
  }

  @Override
  public void close(Status why, Metadata trailers) {
    failure.complete("it broke the protocol: " + why.getDescription());
  }

  @Override
  public boolean isCancelled() {
    return status.isDone();
  }

  /** A node wants the server's address only for datagrams, which a site never sends. */
  @Override
  public Attributes getAttributes() {
    return Attributes.newBuilder()
        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, InetSocketAddress.createUnresolved("server", 0))
        .build();
  }

  @Override
  public MethodDescriptor<Frame<ToNode>, Frame<ToServer>> getMethodDescriptor() {
    return NodeMethod.TRAIN;
  }

  /** Refuses what a node, which trusts its server, would do without a limit. */
  private void check(ToNode message) {
    Preconditions.checkArgument(
        message.getStep().getWork().getShift() == 0
            && message.getChanged().getWork().getShift() == 0,
        "an audit");
    Preconditions.checkArgument(
        !message.hasEvaluationAsked() || !evaluating.getAndSet(true), "two evaluations at once");
    Preconditions.checkArgument(
        !message.hasStateVector()
            || (++stateVectors <= STATE_VECTORS
                && message.getStateVector().getLength() <= Math.max(dimension, PieceHeader.MOST)),
        "too much state");
  }

  private final class Receiver extends ClientCall.Listener<Frame<ToNode>> {
    @Override
    public void onMessage(Frame<ToNode> frame) {
      if (failure.isDone()) {
        return;
      }
      ToNode message =
          frame instanceof Frame.Control<ToNode> control
              ? control.message()
              : ToNode.getDefaultInstance();
      if (node == null) {
        greeting.add(Optional.of(message));
        return;
      }
      try {
        check(message);
        node.onMessage(frame);
      } catch (IllegalArgumentException e) {
        close(Status.INVALID_ARGUMENT.withDescription(e.getMessage()), new Metadata());
      }
    }

    @Override
    public void onReady() {
      if (node != null) {
        node.onReady();
      }
    }

    @Override
    public void onClose(Status end, Metadata trailers) {
      status.complete(end);
      greeting.add(Optional.empty());
    }
  }
}
