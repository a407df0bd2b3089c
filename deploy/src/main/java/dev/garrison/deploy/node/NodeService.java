package dev.garrison.deploy.node;

import com.google.common.io.Closer;
import dev.garrison.cluster.listen.ListenAddress;
import dev.garrison.cluster.listen.ListenProblem;
import dev.garrison.cluster.node.Limits;
import dev.garrison.cluster.node.NodeOptions;
import dev.garrison.cluster.node.NodeServer;
import dev.garrison.cluster.submit.RunServer;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.process.Daemons;
import dev.garrison.runner.serve.RunnerLauncher;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The service of a slot's node, with the plugins of this installation: the parameter server's node
 * accepts runs from clients, and every other node computes for it. Any thread.
 */
public final class NodeService implements AutoCloseable {
  private final int port;
  private final BooleanSupplier serving;
  private final Closer resources;

  private NodeService(int port, BooleanSupplier serving, Closer resources) {
    this.serving = serving;
    this.port = port;
    this.resources = resources;
  }

  /**
   * Starts the service.
   *
   * @param credentials empty for plain text, on a loopback address only
   * @throws UserException if a plugin cannot be loaded, the port is taken, or the credentials are
   *     not this slot's
   */
  public static NodeService start(NodeSettings settings, Optional<Credentials> credentials)
      throws IOException {
    if (credentials.isPresent() && !credentials.get().slot().equals(settings.slot())) {
      throw new UserException(settings.slot() + ": got the " + credentials.get());
    }
    Closer resources = Closer.create();
    try {
      return open(settings, credentials, resources);
    } catch (IOException e) {
      resources.close();
      throw ListenProblem.explained(settings.address(), e);
    } catch (RuntimeException | Error e) {
      resources.close();
      throw e;
    }
  }

  /** Whether a parameter server has this node compute. */
  public boolean isServing() {
    return serving.getAsBoolean();
  }

  /** The port that the service listens on. */
  public int port() {
    return port;
  }

  @Override
  public void close() throws IOException {
    resources.close();
  }

  private static NodeService open(
      NodeSettings settings, Optional<Credentials> credentials, Closer resources)
      throws IOException {
    InetSocketAddress listen = ListenAddress.of(settings.address());
    if (settings.slot().equals(settings.server())) {
      RunnerLauncher launcher =
          new RunnerLauncher(settings.cluster(), credentials, settings.plugins());
      RunServer server = new RunServer(listen, credentials, launcher);
      resources.register(server::close);
      // In the background: a name server may take longer than the deployer waits for a node
      Daemons.start(
          "check of hosts", () -> UnknownHosts.warn(ClusterSpec.parse(settings.cluster())));
      return new NodeService(server.port(), () -> false, resources);
    }
    PluginRegistry registry = PluginRegistry.load(Kinds.ALL, settings.plugins());
    resources.register(registry::close);
    NodeServer server =
        NodeServer.start(
            registry,
            new NodeOptions(
                listen, credentials, settings.plugins(), settings.server(), Limits.DEFAULT));
    resources.register(server::close);
    return new NodeService(server.port(), server::isServing, resources);
  }
}
