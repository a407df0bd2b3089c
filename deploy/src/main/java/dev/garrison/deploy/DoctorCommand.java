package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.CLUSTER;
import static dev.garrison.deploy.DeployOptions.DOCTOR;
import static dev.garrison.deploy.DeployOptions.ENV;
import static dev.garrison.deploy.DeployOptions.GRAPH;
import static dev.garrison.deploy.DeployOptions.INSTALL_DIR;
import static dev.garrison.deploy.DeployOptions.JAVA;
import static dev.garrison.deploy.DeployOptions.LAUNCHER;
import static dev.garrison.deploy.DeployOptions.PLUGINS;
import static dev.garrison.deploy.DeployOptions.SSH;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Reason;
import dev.garrison.core.cli.Option;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.deploy.launchers.LocalLauncher;
import dev.garrison.deploy.launchers.Programs;
import dev.garrison.deploy.remote.Bootstrap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells what this machine and a cluster's hosts have, and what to do about what they lack. Exit
 * status 1 if there is a problem.
 *
 * @param nodes empty to look at this machine alone
 * @param hosts as a deployment would reach them and set them up
 * @param peers whether the nodes must reach each other
 */
record DoctorCommand(ImmutableMap<TaskId, HostAndPort> nodes, Hosts hosts, boolean peers)
    implements Command {
  private static final int AT_A_TIME = 32;
  private static final Hosts HERE = new Hosts(new LocalLauncher(), "", "", ImmutableMap.of());

  /** A deployment's other options are accepted, so that its command can be checked as it is. */
  private static final ImmutableSet<String> USED =
      Stream.of(DOCTOR, CLUSTER, LAUNCHER, SSH, PLUGINS, JAVA, INSTALL_DIR, ENV, GRAPH)
          .map(Option::name)
          .collect(ImmutableSet.toImmutableSet());

  /** The commands that tell the engines' versions, and what brings each. */
  private static final ImmutableMap<String, String> ENGINES =
      ImmutableMap.of(
          "ssh -V",
          "OpenSSH's client",
          "srun --version",
          "Slurm",
          "mpirun --version",
          "Open MPI or MPICH",
          "kubectl version --client",
          "Kubernetes' client",
          "spark-submit --version",
          "Spark");

  static DoctorCommand read(
      OptionValues arguments, Map<String, String> environment, Closer resources) {

    if (arguments.given().size() == 1) {
      return new DoctorCommand(ImmutableMap.of(), HERE, false);
    }
    String cluster = CLUSTER.required(arguments, "name the hosts that the launcher is to reach");
    ImmutableMap<TaskId, HostAndPort> nodes =
        ClusterMembers.read(cluster, environment, ClusterMembers::addresses);
    Hosts hosts =
        Hosts.read(arguments, LauncherChoice.read(arguments, nodes, resources).launcher());
    List<String> ignored =
        arguments.given().stream().filter(option -> !USED.contains(option)).toList();
    if (!ignored.isEmpty()) {
      System.err.println(
          "warn: --"
              + String.join(", --", ignored)
              + ": ignored: --doctor checks all hosts, and starts nothing");
    }
    return new DoctorCommand(nodes, hosts, GRAPH.isGiven(arguments));
  }

  @Override
  public int run(CompletableFuture<Integer> signal, Path home) throws InterruptedException {
    String platform = Bootstrap.thisPlatform();
    ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME);
    try {
      Map<String, CompletableFuture<List<Finding>>> places = new LinkedHashMap<>();
      places.put(
          "this machine",
          CompletableFuture.supplyAsync(
              () -> HostCheck.of(HERE, TaskId.CLIENT, "localhost", platform, Optional.empty()),
              threads));
      for (TaskId slot : nodes.keySet()) {
        places.put(
            slot + " on " + nodes.get(slot),
            CompletableFuture.supplyAsync(() -> check(slot, platform), threads));
      }
      System.out.println("engines (one is enough)");
      ENGINES.forEach(
          (command, source) -> System.out.println(engine(CommandWords.split(command), source)));
      long problems = 0;
      for (Map.Entry<String, CompletableFuture<List<Finding>>> place : places.entrySet()) {
        System.out.println(place.getKey());
        for (Finding finding : place.getValue().join()) {
          System.out.println(finding);
          problems += finding.fine() ? 0 : 1;
        }
      }
      System.out.println(problems == 0 ? "no problem found" : "problems: " + problems);
      return problems == 0 ? 0 : 1;
    } finally {
      threads.shutdownNow();
    }
  }

  private List<Finding> check(TaskId slot, String platform) {
    HostAndPort node = nodes.get(slot);
    HostAndPort next =
        nodes.values().asList().get((nodes.keySet().asList().indexOf(slot) + 1) % nodes.size());
    List<Finding> all =
        new ArrayList<>(
            HostCheck.of(
                hosts,
                slot,
                node.getHost(),
                platform,
                Optional.of(next).filter(other -> peers && other.getPort() != 0)));
    if (node.getPort() != 0) {
      all.add(HostCheck.port(node));
    }
    return all;
  }

  private static String engine(List<String> command, String source) {
    String name = command.get(0);
    if (!Programs.exists(name)) {
      return "  -        %s: not here; it comes with %s".formatted(name, source);
    }
    try {
      Matcher version = Pattern.compile("[0-9]+(\\.[0-9]+)+").matcher(Programs.ask(command));
      return Finding.fine(name + (version.find() ? " " + version.group() : "")).toString();
    } catch (IOException e) {
      return "  -        %s: does not run: %s".formatted(name, Reason.of(e));
    }
  }
}
