package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.protobuf.ByteString;
import dev.garrison.attacks.Attack;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.udp.UdpOptions;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.cluster.wire.proto.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.objectives.Objective;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** What a node of the tests has and what it is asked to take part in. */
public final class TestRuns {
  /** What the toy's data are. */
  static final SharedSetup SETUP =
      new SharedSetup(new ToyExperiment().fingerprint(), ImmutableMap.of(), Optional.empty());

  /** Longer than anything takes on a busy machine. */
  public static final Duration LONG = Duration.ofMinutes(5);

  private TestRuns() {}

  /** With the plugins of the tests. */
  public static PluginRegistry registry() {
    try {
      Path tests =
          Path.of(ToyExperiment.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return PluginRegistry.load(
          List.of(
              Attack.KIND, Experiment.KIND, Model.KIND, Partition.KIND, Objective.KIND, Codec.KIND),
          List.of(tests));
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * A pool of nodes for the toy, all of them ready.
   *
   * @param credentials empty for plain text
   */
  public static RemotePool pool(
      ImmutableList<NodeAddress> addresses,
      Optional<Credentials> credentials,
      Experiment experiment,
      WorkerSettings settings,
      ChosenCodec codec,
      StepTimeout timeout,
      int minimum,
      int resync,
      Optional<UdpOptions> udp,
      BooleanSupplier stopAsked) {
    RunSetup run = setup(experiment, settings, codec);
    RemotePool pool = dial(addresses, credentials, run, timeout, minimum, resync, udp, stopAsked);
    try {
      pool.awaitReady(LONG);
      return pool;
    } catch (UserException e) {
      pool.close();
      throw e;
    }
  }

  /** Creates a pool that dials fixed addresses, and waits for nodes without a time limit. */
  static RemotePool dial(
      ImmutableList<NodeAddress> nodes,
      Optional<Credentials> own,
      RunSetup run,
      StepTimeout timeout,
      int needed,
      int resync,
      Optional<UdpOptions> udp,
      BooleanSupplier stopAsked) {
    ImmutableList<Route> routes =
        nodes.stream()
            .<Route>map(node -> new Dialler(node, own))
            .collect(ImmutableList.toImmutableList());
    return new RemotePool(
        routes, run, timeout, needed, resync, udp, stopAsked, Optional.empty(), Optional.empty());
  }

  /** What nodes are told of a run of the toy. */
  public static RunSetup setup(Experiment experiment, WorkerSettings settings, ChosenCodec codec) {
    return new RunSetup(
        ((ToyExperiment) experiment).spec(),
        ReplicaOptions.defaults(),
        settings,
        ToyExperiment.DIMENSION,
        0,
        codec,
        SETUP);
  }

  /** A pool for the toy that needs one proposal; not ready yet. */
  public static RemotePool pool(ImmutableList<Route> routes, RunSetup run) {
    return new RemotePool(
        routes,
        run,
        new FixedTimeout(LONG),
        1,
        0,
        Optional.empty(),
        () -> false,
        Optional.of(LONG),
        Optional.empty());
  }

  /** A run of the toy with two workers, both here. */
  public static Open.Builder toy() {
    byte[] session = new byte[16];
    Arrays.fill(session, (byte) 7);
    return Open.newBuilder()
        .setProtocol(NodeMethod.PROTOCOL)
        .setSession(ByteString.copyFrom(session))
        .setGeneration(1)
        .setExperiment(Plugin.newBuilder().setName("toy"))
        .setCodec(Plugin.newBuilder().setName("float32"))
        .addAllWorkers(List.of(0, 1))
        .setWorkerCount(2)
        .setWorkerThreads(1)
        .setWorkerMomentum(.5f)
        .setDimension(ToyExperiment.DIMENSION)
        .setData(SETUP.data().toJson().toString());
  }

  /** The toy, for tests in other packages. */
  public static ToyExperiment experiment() {
    return new ToyExperiment();
  }
}
