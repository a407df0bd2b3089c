package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.CLUSTER;
import static dev.garrison.deploy.DeployOptions.DEPLOY;
import static dev.garrison.deploy.DeployOptions.ENV;
import static dev.garrison.deploy.DeployOptions.ID;
import static dev.garrison.deploy.DeployOptions.INSECURE;
import static dev.garrison.deploy.DeployOptions.INSTALL_DIR;
import static dev.garrison.deploy.DeployOptions.JAVA;
import static dev.garrison.deploy.DeployOptions.LAUNCHER;
import static dev.garrison.deploy.DeployOptions.MPI;
import static dev.garrison.deploy.DeployOptions.NICE;
import static dev.garrison.deploy.DeployOptions.NO_RESTART;
import static dev.garrison.deploy.DeployOptions.OMIT;
import static dev.garrison.deploy.DeployOptions.PS_JOB_NAME;
import static dev.garrison.deploy.DeployOptions.REQUIRE;
import static dev.garrison.deploy.DeployOptions.RUNNER;
import static dev.garrison.deploy.DeployOptions.SSH;
import static dev.garrison.deploy.DeployOptions.TRANSPORT;
import static dev.garrison.deploy.DeployOptions.UDP;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.io.Closer;
import dev.garrison.cluster.tensorflow.OpenServers;
import dev.garrison.cluster.tls.LoopbackPolicy;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.options.HostFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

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
 * @param access the options from which {@code hosts} was read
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
    OptionValues access,
    NodeQuorum requirement,
    boolean restarts,
    ImmutableList<Path> plugins)
    implements Command {
  /**
   * Reads a command line.
   *
   * @param environment variables of this process
   * @param resources closed when no node is left
   * @throws UserException with a message that names the option, its value and what is expected
   */
  static DeployRequest read(
      OptionValues arguments, Map<String, String> environment, Closer resources) {

    ClusterMembers roster = roster(arguments, environment);
    Optional<TaskId> id = ID.find(arguments).map(slot -> roster.slot(ID.name(), slot));
    boolean deploys = DEPLOY.isGiven(arguments);
    checkTogether(arguments, deploys, id);
    Optional<TaskId> own = OMIT.isGiven(arguments) ? Optional.empty() : id;
    ImmutableSet<TaskId> remote =
        deploys
            ? Sets.difference(
                    roster.addresses().keySet(), id.stream().collect(ImmutableSet.toImmutableSet()))
                .immutableCopy()
            : ImmutableSet.of();
    Sets.SetView<TaskId> all =
        Sets.union(remote, own.stream().collect(ImmutableSet.toImmutableSet()));
    boolean tensorFlow = tensorFlow(arguments, roster);
    if (INSECURE.isGiven(arguments) && !tensorFlow && !MPI.isGiven(arguments)) {
      all.forEach(slot -> LoopbackPolicy.check(roster.addresses().get(slot)));
    }
    ClusterMembers.checkApart(roster.addresses(), all);
    if ((tensorFlow || roster.spec().hasFreePorts())
        && (own.isPresent() || all.contains(roster.server()))) {
      throw (tensorFlow ? TRANSPORT : CLUSTER)
          .refusal(
              "%s goes with --deploy --id %s --omit"
                  .formatted(tensorFlow ? "tensorflow" : "port 0", roster.server()));
    }
    if (RUNNER.isGiven(arguments) && all.contains(roster.server())) {
      throw RUNNER.refusal(
          "that runner is the parameter server; leave the node out with --id "
              + roster.server()
              + " --omit");
    }
    if (deploys && remote.isEmpty() && own.isEmpty() && !RUNNER.isGiven(arguments)) {
      throw new UserException(
          "--deploy, --omit: no node is left to start, "
              + id.orElseThrow()
              + " is the only one; leave --omit out, or train in one process with --runner");
    }
    ImmutableSet<String> nice = ImmutableSet.copyOf(NICE.get(arguments));
    nice.forEach(job -> ClusterMembers.checkJob(roster.spec(), NICE.name(), job));
    LauncherChoice choice = LauncherChoice.read(arguments, roster.addresses(), resources);
    return new DeployRequest(
        roster,
        deploys,
        own,
        remote,
        nice,
        NICE.isGiven(arguments)
            && (nice.isEmpty() || own.isPresent() && nice.contains(own.get().job())),
        RUNNER
            .find(arguments)
            .map(words -> RunnerArguments.read(arguments, words, roster, choice.plugins())),
        INSECURE.isGiven(arguments),
        tensorFlow,
        Hosts.read(arguments, choice.launcher()),
        RememberedHosts.among(arguments),
        REQUIRE.get(arguments),
        !NO_RESTART.isGiven(arguments),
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

  /** Refuses whatever the runner's options alone reveal, and data files that do not exist. */
  void checkRun() {
    runner.ifPresent(RunnerArguments::check);
    runner.ifPresent(RunnerArguments::checkFiles);
  }

  /** Whether this deployment starts the node of a slot. */
  boolean serves(TaskId slot) {
    return remote.contains(slot) || own.equals(Optional.of(slot));
  }

  private static boolean tensorFlow(OptionValues arguments, ClusterMembers roster) {
    if (TRANSPORT.get(arguments).equals("grpc")) {
      return false;
    }
    try {
      OpenServers.check(roster.spec(), INSECURE.isGiven(arguments));
    } catch (UserException e) {
      throw e.inOption(TRANSPORT.name());
    }
    return true;
  }

  static ClusterMembers roster(OptionValues arguments, Map<String, String> environment) {
    String text = CLUSTER.required(arguments, "give the whole cluster, see --help");
    return ClusterMembers.read(
        text, environment, spec -> ClusterMembers.of(spec, PS_JOB_NAME.get(arguments)));
  }

  private static void checkTogether(OptionValues arguments, boolean deploys, Optional<TaskId> id) {
    if (!deploys && id.isEmpty()) {
      throw new UserException(
          "--deploy, --id: give --deploy to start the cluster, or --id JOB:INDEX to serve as one"
              + " node of it");
    }
    if (!deploys) {
      Option.refuseAny(
          arguments,
          "only together with --deploy",
          OMIT,
          RUNNER,
          UDP,
          MPI,
          TRANSPORT,
          LAUNCHER,
          SSH,
          JAVA,
          INSTALL_DIR,
          REQUIRE,
          NO_RESTART,
          ENV);
    }
    if (OMIT.isGiven(arguments) && id.isEmpty()) {
      throw OMIT.refusal("say which node is left out, like --id ps:0");
    }
    if (UDP.isGiven(arguments) && !RUNNER.isGiven(arguments)) {
      throw UDP.refusal(
          "only together with --runner; otherwise give the runner --udp " + UDP.text(arguments));
    }
  }

  @Override
  public int run(CompletableFuture<Integer> signal, Path home)
      throws IOException, InterruptedException {
    checkRun();
    return new DeployCommand(this, signal, home).run();
  }
}
