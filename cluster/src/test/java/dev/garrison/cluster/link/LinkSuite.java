package dev.garrison.cluster.link;

import dev.garrison.cluster.listen.ConnectionLimits;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** The two ends of links on loopback, which record what they are told. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class LinkSuite {
  static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  static final Duration NEVER = Duration.ofHours(1);
  static final Timing PATIENT = new Timing(NEVER, NEVER, NEVER);

  /** A node's end, which has requested no frame yet. */
  static final class Accepted extends ServerCall.Listener<Frame<ToNode>> {
    final ServerCall<Frame<ToNode>, Frame<ToServer>> call;
    final BlockingQueue<Integer> sizes = new LinkedBlockingQueue<>();
    final CompletableFuture<Void> ended = new CompletableFuture<>();

    Accepted(ServerCall<Frame<ToNode>, Frame<ToServer>> call) {
      this.call = call;
    }

    @Override
    public void onMessage(Frame<ToNode> frame) {
      sizes.add(frame.size());
    }

    @Override
    public void onCancel() {
      ended.complete(null);
    }
  }

  /** A server's end, which takes all frames. */
  static final class Dialled extends ClientCall.Listener<Frame<ToServer>> {
    final ClientCall<Frame<ToNode>, Frame<ToServer>> call;
    final BlockingQueue<Frame<ToServer>> frames = new LinkedBlockingQueue<>();
    final Semaphore ready = new Semaphore(0);
    final CompletableFuture<Status> ended = new CompletableFuture<>();

    Dialled(ManagedChannel channel) {
      this.call = channel.newCall(NodeMethod.TRAIN, CallOptions.DEFAULT);
    }

    @Override
    public void onMessage(Frame<ToServer> frame) {
      frames.add(frame);
    }

    @Override
    public void onReady() {
      ready.release();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      ended.complete(status);
    }
  }

  final BlockingQueue<Accepted> accepted = new LinkedBlockingQueue<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  final <T extends AutoCloseable> T closing(T resource) {
    resources.push(resource);
    return resource;
  }

  @AfterEach
  final void closeAll() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  final LinkServer node(Optional<SslContext> tls, Timing timing) throws IOException {
    return node(tls, timing, ConnectionLimits.DEFAULT);
  }

  final LinkServer node(Optional<SslContext> tls, Timing timing, ConnectionLimits limits)
      throws IOException {
    LinkServer.Handler handler =
        call -> {
          Accepted end = new Accepted(call);
          accepted.add(end);
          return end;
        };
    return closing(
        LinkServer.start(new InetSocketAddress(LOOPBACK, 0), tls, limits, timing, handler));
  }

  final Dialled dial(int port, Optional<SslContext> tls, Timing timing) {
    return dial(new LinkChannel(() -> List.of(new InetSocketAddress(LOOPBACK, port)), tls, timing));
  }

  final Dialled dial(ManagedChannel channel) {
    resources.push(channel::shutdownNow);
    Dialled end = new Dialled(channel);
    end.call.start(end, new Metadata());
    end.call.request(Integer.MAX_VALUE);
    return end;
  }
}
