package dev.garrison.cluster.node;

import dev.garrison.cluster.link.LinkServer;
import dev.garrison.cluster.tls.LoopbackPolicy;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.util.Optional;

/**
 * A worker node: listens for its parameter server, and computes and evaluates on request. Any
 * thread.
 */
public final class NodeServer implements AutoCloseable {
  private final NodeHost host;
  private final LinkServer server;

  NodeServer(NodeHost host, NodeOptions options) throws IOException {
    this.host = host;
    try {
      Optional<SslContext> tls =
          options.credentials().map(own -> TlsContexts.server(own, options.server()::equals));
      this.server =
          LinkServer.start(options.listen(), tls, options.limits().connections(), host::accept);
    } catch (IOException | RuntimeException e) {
      host.close();
      throw e;
    }
  }

  /**
   * Starts a node.
   *
   * @param registry of this installation, with experiments, models, partitions and attacks; closed
   *     by the caller, after this
   * @throws UserException if there are no credentials and other machines can reach the address
   * @throws IOException if the address is not this machine's, or the port is taken
   */
  public static NodeServer start(PluginRegistry registry, NodeOptions options) throws IOException {
    if (options.credentials().isEmpty()) {
      LoopbackPolicy.check(options.listen());
    }
    return new NodeServer(new NodeHost(registry, options.limits()), options);
  }

  /** The port that the node listens on. */
  public int port() {
    return server.port();
  }

  /** Whether a parameter server has a run open here. */
  public boolean isServing() {
    return host.hasRuns();
  }

  /** Stops listening and ends all connections; gradients that are being computed are finished. */
  @Override
  public void close() {
    server.close();
    host.close();
  }
}
