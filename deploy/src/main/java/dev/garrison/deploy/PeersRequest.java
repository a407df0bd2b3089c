package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.CLUSTER;
import static dev.garrison.deploy.DeployOptions.DEPLOY;
import static dev.garrison.deploy.DeployOptions.ENV;
import static dev.garrison.deploy.DeployOptions.GRAPH;
import static dev.garrison.deploy.DeployOptions.INSECURE;
import static dev.garrison.deploy.DeployOptions.INSTALL_DIR;
import static dev.garrison.deploy.DeployOptions.JAVA;
import static dev.garrison.deploy.DeployOptions.LAUNCHER;
import static dev.garrison.deploy.DeployOptions.NICE;
import static dev.garrison.deploy.DeployOptions.NO_RESTART;
import static dev.garrison.deploy.DeployOptions.PLUGINS;
import static dev.garrison.deploy.DeployOptions.RUNNER;
import static dev.garrison.deploy.DeployOptions.SSH;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.cluster.tls.LoopbackPolicy;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.Bindings;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.recommendation.task.ReplacedDefence;
import dev.garrison.runner.shortform.TypedNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The content of a command line with {@code --graph}: nodes that train without a server.
 *
 * @param spec the cluster; all its nodes take part
 * @param addresses of the slots' nodes, in the order of their ids
 * @param run what every node trains
 * @param folder of the run on the hosts, with one for each node inside; {@code -} for none
 * @param nice jobs whose nodes run at the lowest priority
 * @param insecure whether there are no certificates
 * @param hosts how hosts are reached
 * @param restarts whether nodes that are killed are started again
 * @param plugins the user's jars and class folders that nodes need
 */
record PeersRequest(
    ClusterSpec spec,
    ImmutableMap<TaskId, HostAndPort> addresses,
    OptionValues run,
    String folder,
    ImmutableSet<String> nice,
    boolean insecure,
    Hosts hosts,
    boolean restarts,
    ImmutableList<Path> plugins)
    implements Command {

  private static final String TRAINER_ARGS = Flags.TRAINER.argsName();

  /**
   * Reads a command line.
   *
   * @param environment variables of this process
   * @param resources closed when no node is left
   * @throws UserException with a message that names the option, its value and what is expected
   */
  static PeersRequest read(
      OptionValues arguments, Map<String, String> environment, Closer resources) {
    Command.refuseOthers(
        arguments,
        GRAPH,
        CLUSTER,
        DEPLOY,
        NICE,
        RUNNER,
        INSECURE,
        LAUNCHER,
        SSH,
        JAVA,
        INSTALL_DIR,
        NO_RESTART,
        ENV,
        PLUGINS);
    if (!DEPLOY.isGiven(arguments)) {
      throw GRAPH.refusal("starts all nodes at once; give --deploy too");
    }
    ClusterSpec spec =
        ClusterMembers.read(
            CLUSTER.required(arguments, "give the addresses of all nodes"),
            environment,
            cluster -> cluster.withFixedPorts("nodes without a server"));
    ImmutableMap<TaskId, HostAndPort> addresses = ClusterMembers.addresses(spec);
    ClusterMembers.checkApart(addresses, addresses.keySet());
    if (INSECURE.isGiven(arguments)) {
      addresses.values().forEach(LoopbackPolicy::check);
    }
    ImmutableSet<String> nice = ImmutableSet.copyOf(NICE.get(arguments));
    nice.forEach(job -> ClusterMembers.checkJob(spec, NICE.name(), job));
    LauncherChoice choice = LauncherChoice.read(arguments, addresses, resources);
    OptionValues run = run(arguments);
    PeersRequest request =
        new PeersRequest(
            spec,
            addresses,
            run.without(Flags.names(HostFlags.CHECKPOINT_DIR)),
            run.text(HostFlags.CHECKPOINT_DIR.name()).orElseGet(PeersRequest::newFolder),
            nice,
            INSECURE.isGiven(arguments),
            Hosts.read(arguments, choice.launcher()),
            !NO_RESTART.isGiven(arguments),
            choice.plugins());
    request.check(arguments);
    return request;
  }

  private static String newFolder() {
    return "runs/"
        + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").format(LocalDateTime.now())
        + "-peers";
  }

  /** The options of every node's run. */
  private static OptionValues run(OptionValues arguments) {
    String text =
        RUNNER.required(arguments, "say what the nodes train, like --runner '--experiment digits'");
    try {
      OptionValues given =
          ReplacedDefence.complete(
              dev.garrison.runner.cli.Request.arguments(
                  CommandWords.split(text).toArray(String[]::new)));
      Flags.refusePlacement(
          given,
          "follows from --cluster here; leave it out",
          HostFlags.SWAP_TIMEOUT,
          HostFlags.NO_WAIT,
          HostFlags.END_WITH_STDIN);
      List<String> args = new ArrayList<>(given.all(TRAINER_ARGS));
      args.add("graph:" + GRAPH.text(arguments));
      OptionValues run =
          given
              .with(Flags.TRAINER.name(), given.text(Flags.TRAINER.name()).orElse("peer-to-peer"))
              .with(TRAINER_ARGS, args);
      // A node that is started again has to end where the others do. Without a folder it counts
      // from 0 anyway.
      return Flags.MAX_STEP.isGiven(run) && !run.all(HostFlags.CHECKPOINT_DIR.name()).contains("-")
          ? run.with(Flags.UNTIL_STEP.name(), run.text(Flags.MAX_STEP.name()).orElse(""))
              .without(Flags.names(Flags.MAX_STEP))
          : run;
    } catch (UserException e) {
      throw TypedNames.inRunner(e, text);
    }
  }

  /** Looks at the graph and has the runner's parser look at the rest before anything is started. */
  private void check(OptionValues arguments) {
    String text = RUNNER.get(arguments);
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Topology.KIND, Experiment.KIND), plugins)) {
      registry
          .create(Topology.KIND, GRAPH.get(arguments), Bindings.none())
          .connect(addresses.size(), RunConfig.seed(run).derive("graph"));
      try {
        registry.describe(Experiment.KIND, RunConfig.experiment(run).name());
      } catch (UserException e) {
        throw TypedNames.inRunner(e.inOption(Flags.EXPERIMENT.name()), text);
      }
    } catch (UserException e) {
      throw e.option().filter(RUNNER.name()::equals).isPresent() ? e : e.inOption(GRAPH.name());
    } catch (IllegalArgumentException e) {
      throw GRAPH.refusal(e.getMessage()).because(e);
    }
    try {
      dev.garrison.runner.cli.Request.parse(words(0, ImmutableList.of()).toArray(String[]::new));
    } catch (UserException e) {
      throw TypedNames.inRunner(e, text);
    }
  }

  /**
   * The runner's arguments for a node.
   *
   * @param places the user's plugins, relative to the distribution's folder on the host
   */
  ImmutableList<String> words(int node, List<String> places) {
    OptionValues own =
        run.with(HostFlags.PEERS.name(), spec.canonical())
            .with(HostFlags.NODE.name(), node)
            .with(
                HostFlags.CHECKPOINT_DIR.name(),
                folder.equals("-") ? folder : folder + "/node" + node);
    if (!run.all(HostFlags.TRACE.name()).isEmpty()
        && run.path(HostFlags.TRACE.name()).isPresent()) {
      // Nodes may share a disk
      Path file = Path.of(run.all(HostFlags.TRACE.name()).get(0));
      own =
          own.with(
              HostFlags.TRACE.name(),
              file.resolveSibling("node" + node + "-" + file.getFileName()).toString());
    }
    own =
        insecure
            ? own.with(HostFlags.INSECURE.name(), List.of())
            : own.with(HostFlags.CREDENTIALS.name(), "-");
    own = places.isEmpty() ? own : own.with(Flags.PLUGINS.name(), places);

    return ImmutableList.of("--" + ConfigFile.OPTION, own.toJson().toString());
  }

  @Override
  public int run(CompletableFuture<Integer> signal, Path home)
      throws IOException, InterruptedException {
    RunnerArguments.check(words(0, plugins.stream().map(Path::toString).toList()));
    return new PeersCommand(this, signal).run(home);
  }
}
