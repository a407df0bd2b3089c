package dev.garrison.cluster.dial;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.GrpcLog;
import dev.garrison.cluster.wire.NodeMethod;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Makes channels to one node. Any thread. */
public final class Dialler implements Route {
  /** HTTP/2 flow-control window in bytes: enough for a fast connection over a long distance. */
  private static final int WINDOW = 4 << 20;

  /** Interval of keep-alive pings, and the time to answer one; gRPC's minimum. */
  private static final int PING_SECONDS = 10;

  private final Destination node;
  private final NodeAddress address;

  /**
   * @param own this process's credentials; empty for plain text, to loopback addresses only
   * @throws dev.garrison.core.UserException if the node is on another machine and there are no
   *     credentials
   */
  public Dialler(NodeAddress node, Optional<Credentials> own) {
    GrpcLog.quieten();
    this.address = node;
    this.node = new Destination(node.address(), own, node.slot());
  }

  @Override
  public Optional<String> host() {
    return address.host();
  }

  @Override
  public String toString() {
    return address.toString();
  }

  @Override
  public ManagedChannel channel() {
    return node.link();
  }

  /**
   * Returns a channel to a peer, which speaks gRPC. Closed by the caller.
   *
   * @param window for HTTP/2's flow control, in bytes
   * @param callEnded completed by the caller; the connection then closes within seconds
   */
  public ManagedChannel peerChannel(
      Account account, int window, CompletableFuture<Void> callEnded) {
    return forFrames(Sockets.toPeer(node.channel(), account, callEnded), window);
  }

  /** Builds a channel of gRPC with the limits and pings of a stream of frames. */
  public static ManagedChannel forFrames(NettyChannelBuilder builder) {
    return forFrames(builder, WINDOW);
  }

  private static ManagedChannel forFrames(NettyChannelBuilder builder, int window) {
    return builder
        // Callbacks only copy values and count; they do not block.
        .directExecutor()
        // The callers repeat requests themselves: they know which are still needed.
        .disableRetry()
        .disableServiceConfigLookUp()
        .decompressorRegistry(NodeMethod.uncompressed())
        .maxInboundMessageSize(FrameMarshaller.LONGEST)
        .flowControlWindow(window)
        .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS)
        .build();
  }
}
