package dev.garrison.deploy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.io.Closer;
import dev.garrison.cluster.tensorflow.OpenServers;
import dev.garrison.cluster.tls.LoopbackPolicy;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.options.HostFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The content of a command line.
 *
 * @param roster the cluster
 * @param deploys whether nodes are started on their hosts
 * @param own the slot whose node runs in this process
 * @param remote the slots whose nodes are started on their hosts
 * @param nice jobs whose nodes run at the lowest priority
 * @param ownNice whether this process runs at the lowest priority
 * @param runner arguments of the runner to start once the cluster is up
 * @param insecure whether there are no certificates
 * @param tensorFlow whether the nodes are stock TensorFlow servers
 * @param hosts how hosts are reached
 * @param requirement which nodes must come up
 * @param restarts whether nodes that end are started again
 * @param plugins the user's jars and class folders that nodes need
 */
record DeployRequest(
    ClusterMembers roster,
    boolean deploys,
    Optional<TaskId> own,
    ImmutableSet<TaskId> remote,
    ImmutableSet<String> nice,
    boolean ownNice,
    Optional<ImmutableList<String>> runner,
    boolean insecure,
    boolean tensorFlow,
    Hosts hosts,
    NodeQuorum requirement,
    boolean restarts,
    ImmutableList<Path> plugins)
    implements Command {
  private static final ImmutableList<String> NEED_DEPLOY =
      ImmutableList.of(
          "omit",
          "runner",
          "UDP",
          "MPI",
          "transport",
          "launcher",
          "ssh",
          "java",
          "install-dir",
          "require",
          "no-restart",
          "env");

  /**
   * Reads a command line.
   *
   * @param environment variables of this process
   * @param resources closed when no node is left
   * @throws UserException with a message that names the option, its value and what is expected
   */
  static DeployRequest read(
      Arguments arguments, Map<String, String> environment, Closer resources) {

    ClusterMembers roster = roster(arguments, environment);
    Optional<TaskId> id = arguments.text("id").map(slot -> roster.slot("id", slot));
    boolean deploys = arguments.has("deploy");
    checkTogether(arguments, deploys, id);
    Optional<TaskId> own = arguments.has("omit") ? Optional.empty() : id;
    ImmutableSet<TaskId> remote =
        deploys
            ? Sets.difference(
                    roster.addresses().keySet(), id.stream().collect(ImmutableSet.toImmutableSet()))
                .immutableCopy()
            : ImmutableSet.of();
    Sets.SetView<TaskId> all =
        Sets.union(remote, own.stream().collect(ImmutableSet.toImmutableSet()));
    boolean tensorFlow = tensorFlow(arguments, roster);
    checkNodes(roster, all, arguments.has("insecure") && !tensorFlow && !arguments.has("MPI"));
    if ((tensorFlow || roster.spec().hasFreePorts())
        && (own.isPresent() || all.contains(roster.server()))) {
      throw UserException.option(
          tensorFlow ? "transport" : "cluster",
          "%s goes with --deploy --id %s --omit"
              .formatted(tensorFlow ? "tensorflow" : "port 0", roster.server()));
    }
    if (arguments.has("runner") && all.contains(roster.server())) {
      throw UserException.option(
          "runner",
          "that runner is the parameter server; leave the node out with --id "
              + roster.server()
              + " --omit");
    }
    if (deploys && remote.isEmpty() && own.isEmpty() && !arguments.has("runner")) {
      throw new UserException(
          "--deploy, --omit: no node is left to start, "
              + id.orElseThrow()
              + " is the only one; leave --omit out, or train in one process with --runner");
    }
    ImmutableSet<String> nice = ImmutableSet.copyOf(arguments.all("nice"));
    nice.forEach(job -> roster.checkJob("nice", job));
    LauncherChoice choice = LauncherChoice.read(arguments, roster.addresses(), resources);
    return new DeployRequest(
        roster,
        deploys,
        own,
        remote,
        nice,
        arguments.has("nice")
            && (nice.isEmpty() || own.isPresent() && nice.contains(own.get().job())),
        arguments
            .text("runner")
            .map(words -> RunnerArguments.read(arguments, words, roster, choice.plugins())),
        arguments.has("insecure"),
        tensorFlow,
        Hosts.read(arguments, choice.launcher()),
        NodeQuorum.parse(arguments.text("require").orElse("all")),
        !arguments.has("no-restart"),
        choice.plugins());
  }

  /** The value of one of the runner's options; empty without it, or without a runner. */
  Optional<String> runnerOption(String name) {
    return runnerOptions().flatMap(run -> run.text(name));
  }

  /** Whether a run may ask for GPUs; without a runner, that is not known yet. */
  boolean mayUseGpu() {
    return runnerOptions()
        .map(run -> HostFlags.USE_GPU.isGiven(run) || HostFlags.REUSE_GPU.isGiven(run))
        .orElse(true);
  }

  private Optional<OptionValues> runnerOptions() {
    return runner.map(RunnerArguments::options);
  }

  /** Refuses whatever the runner's options alone reveal. */
  void checkRun() {
    runner.ifPresent(RunnerArguments::check);
  }

  /** Whether this deployment starts the node of a slot. */
  boolean serves(TaskId slot) {
    return remote.contains(slot) || own.equals(Optional.of(slot));
  }

  private static boolean tensorFlow(Arguments arguments, ClusterMembers roster) {
    String name = arguments.text("transport").orElse("grpc");
    if (name.equals("grpc")) {
      return false;
    }
    if (!name.equals("tensorflow")) {
      throw UserException.expected("transport", "grpc or tensorflow", name);
    }
    try {
      OpenServers.check(roster.spec(), arguments.has("insecure"));
    } catch (UserException e) {
      throw e.inOption("transport");
    }
    return true;
  }

  static ClusterMembers roster(Arguments arguments, Map<String, String> environment) {
    String text = arguments.required("cluster", "give the whole cluster, see --help");
    try {
      return ClusterMembers.of(
          ClusterSource.read(text, environment), arguments.text("ps-job-name").orElse("ps"));
    } catch (UserException e) {
      throw e.inOption("cluster");
    }
  }

  private static void checkTogether(Arguments arguments, boolean deploys, Optional<TaskId> id) {
    if (!deploys && id.isEmpty()) {
      throw new UserException(
          "--deploy, --id: give --deploy to start the cluster, or --id JOB:INDEX to serve as one"
              + " node of it");
    }
    for (String option : NEED_DEPLOY) {
      if (arguments.has(option) && !deploys) {
        throw UserException.option(option, "only together with --deploy");
      }
    }
    if (arguments.has("omit") && id.isEmpty()) {
      throw UserException.option("omit", "say which node is left out, like --id ps:0");
    }
    if (arguments.has("UDP") && !arguments.has("runner")) {
      throw UserException.option(
          "UDP",
          "only together with --runner; otherwise give the runner --udp "
              + arguments.text("UDP").orElse("N"));
    }
  }

  private static void checkNodes(ClusterMembers roster, Iterable<TaskId> slots, boolean insecure) {
    for (TaskId slot : slots) {
      if (insecure) {
        LoopbackPolicy.check(roster.addresses().get(slot));
      }
    }
    roster.checkApart(slots);
  }

  @Override
  public int run(Signals signals, Path home) throws IOException, InterruptedException {
    checkRun();
    return new DeployCommand(this, signals, home).run();
  }
}
