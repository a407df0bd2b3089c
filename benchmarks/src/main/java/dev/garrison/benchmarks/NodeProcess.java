package dev.garrison.benchmarks;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.attacks.Attack;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.codec.Codec;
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
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.objectives.Objective;
import dev.garrison.runner.process.ConsoleProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A worker node in a process of its own, on this machine. */
final class NodeProcess extends ConsoleProgram implements AutoCloseable {
  static final TaskId SERVER = new TaskId("ps", 0);
  private static final int END_SECONDS = 20;
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private final Process process;
  private final NodeAddress address;

  /**
   * Starts the process with this one's JVM, options and classes, and waits until it listens.
   *
   * @param authority empty for plain text
   */
  NodeProcess(int index, Optional<CertificateAuthority> authority) throws IOException {
    TaskId slot = new TaskId("workers", index);
    process = start(List.of(), Main.class, List.of(Boolean.toString(authority.isPresent())));
    if (authority.isPresent()) {
      OutputStream in = process.getOutputStream();
      authority.get().issue(slot).write(in);
      in.flush();
    }
    BufferedReader out = process.inputReader();
    address =
        new NodeAddress(slot, HostAndPort.fromParts("127.0.0.1", Integer.parseInt(out.readLine())));
  }

  /** Starts a program with this process's JVM, options and classes. */
  static Process start(List<String> moreOptions, Class<?> main, List<String> words)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(moreOptions);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(words);
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  /** Starts so many nodes, which end with the closer. */
  static List<NodeProcess> startAll(
      int count, Optional<CertificateAuthority> authority, Closer closer) throws IOException {
    List<NodeProcess> nodes = new ArrayList<>();
    for (int index = 0; index < count; index++) {
      nodes.add(new NodeProcess(index, authority));
      closer.register(nodes.get(index)::close);
    }
    return nodes;
  }

  /** Connects to the nodes, and waits until all are ready. */
  static RemotePool pool(
      List<NodeProcess> nodes, Optional<CertificateAuthority> authority, RunSetup run) {
    Optional<Credentials> own = authority.map(signer -> signer.issue(SERVER));
    ImmutableList<Route> routes =
        nodes.stream()
            .<Route>map(node -> new Dialler(node.address(), own))
            .collect(ImmutableList.toImmutableList());
    RemotePool pool =
        new RemotePool(
            routes,
            run,
            FixedTimeout.none(),
            nodes.size(),
            0,
            Optional.empty(),
            () -> false,
            Optional.empty(),
            Optional.empty());
    pool.awaitReady(PATIENCE);
    return pool;
  }

  NodeAddress address() {
    return address;
  }

  /** Processor time it has used, in milliseconds. */
  double processorMillis() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1e6;
  }

  /** The process ends when its standard input does. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      process.destroyForcibly();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  /** What a node needs, with the benchmarks' own experiment. */
  static PluginRegistry registry() {
    try {
      Path own = Path.of(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return PluginRegistry.load(
          List.of(
              Experiment.KIND, Model.KIND, Partition.KIND, Objective.KIND, Attack.KIND, Codec.KIND),
          List.of(own));
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /** What runs in the process. */
  static final class Main {
    private Main() {}

    /**
     * Serves until the end of standard input.
     *
     * @param words whether credentials are to be read from standard input
     */
    public static void main(String[] words) throws IOException {
      Optional<Credentials> credentials =
          Boolean.parseBoolean(words[0])
              ? Optional.of(Credentials.read(System.in))
              : Optional.empty();
      try (PluginRegistry registry = registry();
          NodeServer node =
              NodeServer.start(
                  registry,
                  new NodeOptions(
                      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                      credentials,
                      ImmutableList.of(),
                      SERVER,
                      Limits.DEFAULT))) {
        System.out.println(node.port());
        while (System.in.read() >= 0) {}
      }
      System.exit(0);
    }
  }
}
