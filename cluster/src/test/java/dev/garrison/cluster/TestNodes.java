package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.node.Limits;
import dev.garrison.cluster.node.NodeOptions;
import dev.garrison.cluster.node.NodeServer;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.cluster.udp.UdpOptions;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ReplicaOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/** Nodes in this process, which real sockets lead to. */
public final class TestNodes implements AutoCloseable {
  public static final TaskId SERVER = new TaskId("ps", 0);

  private final PluginRegistry registry;
  private final Optional<CertificateAuthority> authority;
  private final IntFunction<TaskId> identities;
  private final List<NodeServer> nodes = new ArrayList<>();

  /**
   * @param authority empty for plain text
   */
  public TestNodes(int count, Optional<CertificateAuthority> authority) {
    this(count, authority, TestNodes::slot);
  }

  /**
   * @param identities whose certificates the nodes have
   */
  public TestNodes(
      int count, Optional<CertificateAuthority> authority, IntFunction<TaskId> identities) {
    this.authority = authority;
    this.identities = identities;
    this.registry = TestRuns.registry();
    for (int i = 0; i < count; i++) {
      nodes.add(start(i, 0));
    }
  }

  private NodeServer start(int index, int port) {
    try {
      return NodeServer.start(
          registry,
          new NodeOptions(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
              credentials(identities.apply(index)),
              ImmutableList.of(),
              SERVER,
              Limits.DEFAULT));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Optional<Credentials> credentials(TaskId slot) {
    return authority.map(all -> all.issue(slot));
  }

  public static TaskId slot(int index) {
    return new TaskId("workers", index);
  }

  public ImmutableList<NodeAddress> addresses() {
    ImmutableList.Builder<NodeAddress> addresses = ImmutableList.builder();
    for (int i = 0; i < nodes.size(); i++) {
      addresses.add(
          new NodeAddress(slot(i), HostAndPort.fromParts("127.0.0.1", nodes.get(i).port())));
    }
    return addresses.build();
  }

  /** A pool of all nodes, all of them ready. */
  public RemotePool pool(
      Experiment experiment,
      WorkerSettings settings,
      StepTimeout timeout,
      int minimum,
      Optional<UdpOptions> udp,
      BooleanSupplier stopAsked) {
    return pool(experiment, settings, ChosenCodec.FLOAT32, timeout, minimum, 0, udp, stopAsked);
  }

  /** A pool of all nodes, all of them ready. */
  public RemotePool pool(
      Experiment experiment,
      WorkerSettings settings,
      ChosenCodec codec,
      StepTimeout timeout,
      int minimum,
      int resync,
      Optional<UdpOptions> udp,
      BooleanSupplier stopAsked) {
    return TestRuns.pool(
        addresses(),
        credentials(SERVER),
        experiment,
        settings,
        codec,
        timeout,
        minimum,
        resync,
        udp,
        stopAsked);
  }

  /** A pool of all nodes, ready or not. */
  public RemotePool unready(
      WorkerSettings settings, StepTimeout timeout, int minimum, BooleanSupplier stopAsked) {
    return TestRuns.dial(
        addresses(),
        credentials(SERVER),
        run(PluginSpec.of("toy"), settings, ToyExperiment.DIMENSION),
        timeout,
        minimum,
        0,
        Optional.empty(),
        stopAsked);
  }

  public RunSetup run(PluginSpec experiment, WorkerSettings settings, int dimension) {
    return new RunSetup(
        experiment,
        ReplicaOptions.defaults(),
        settings,
        dimension,
        0,
        ChosenCodec.FLOAT32,
        TestRuns.SETUP);
  }

  /** A node dies. */
  public void stop(int index) {
    nodes.get(index).close();
  }

  /** A node that died comes back at the same place, without memory. */
  public void restart(int index) {
    nodes.set(index, start(index, nodes.get(index).port()));
  }

  @Override
  public void close() {
    nodes.forEach(NodeServer::close);
    registry.close();
  }

  public ImmutableList<Route> routes() {
    return addresses().stream()
        .<Route>map(node -> new Dialler(node, credentials(SERVER)))
        .collect(ImmutableList.toImmutableList());
  }
}
