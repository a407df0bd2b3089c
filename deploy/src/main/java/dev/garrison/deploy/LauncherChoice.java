package dev.garrison.deploy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.deploy.launchers.Launcher;
import dev.garrison.deploy.launchers.LocalLauncher;
import dev.garrison.deploy.launchers.SshLauncher;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What {@code --launcher} chooses, or {@code --ssh} in its place.
 *
 * @param launcher opens shells on the hosts
 * @param plugins the user's jars and class folders that nodes need
 */
record LauncherChoice(Launcher launcher, ImmutableList<Path> plugins) {
  private static final String LAUNCHER = "launcher";
  private static final String SSH = "ssh";

  /**
   * Reads the options and lets the launcher check the cluster.
   *
   * @param nodes their addresses
   * @param resources closed when no node is left, since a launcher may load its classes until then
   * @throws UserException if there is no such launcher, or it refuses its arguments or the cluster
   */
  static LauncherChoice read(
      Arguments arguments, ImmutableMap<TaskId, HostAndPort> nodes, Closer resources) {
    if (arguments.has(SSH) && arguments.has(LAUNCHER)) {
      throw new UserException(
          "--ssh, --launcher: both say how to start nodes; leave one of the two out");
    }
    ImmutableList<Path> places =
        arguments.all("plugins").stream()
            .map(place -> Arguments.path("plugins", place))
            .collect(ImmutableList.toImmutableList());
    if (!arguments.has("deploy") && !arguments.has("doctor")) {
      // This process serves one node itself; the machine may have no ssh
      return new LauncherChoice(new LocalLauncher(), places);
    }
    Optional<PluginSpec> spec = named(arguments);
    String command = arguments.text(SSH).orElse(SSH);
    if (spec.isEmpty() && !arguments.has(SSH)) {
      return new LauncherChoice(DefaultLauncher.of(nodes.values(), () -> ssh(SSH)), places);
    }
    LauncherChoice choice =
        spec.isPresent()
            ? plugin(spec.get(), places, resources)
            : new LauncherChoice(ssh(command), places);
    try {
      choice.launcher().check(nodes);
    } catch (UserException e) {
      throw (spec.isPresent()
              ? UserException.option(LAUNCHER, spec.get(), e.getMessage())
              : UserException.option(SSH, command, e.getMessage()))
          .because(e);
    }
    return choice;
  }

  /** The launcher that the options name or imply; empty for that of {@code --ssh}. */
  private static Optional<PluginSpec> named(Arguments arguments) {
    String text = arguments.text(LAUNCHER).orElse("");
    if (text.equals("spark")) {
      throw UserException.option(
          LAUNCHER,
          text,
          "Spark places nodes itself; give the runner's options to spark-submit garrison-spark.jar, see docs/spark.md");
    }
    if (text.matches("[^,]*[/ ].*")) {
      return Optional.of(new PluginSpec("command", ImmutableMap.of("words", text)));
    }
    if (arguments.has(LAUNCHER) || arguments.has(SSH)) {
      return arguments.plugin(LAUNCHER);
    }
    if (arguments.has("MPI")) {
      return Optional.of(PluginSpec.of("mpirun"));
    }
    return arguments
        .text("cluster")
        .filter(cluster -> cluster.startsWith("slurm"))
        .map(cluster -> PluginSpec.of("srun"));
  }

  /** Without a registry, which takes a moment to load. */
  private static Launcher ssh(String command) {
    try {
      return command.equals("local") ? new LocalLauncher() : new SshLauncher(command);
    } catch (UserException e) {
      throw e.inOption(SSH);
    }
  }

  private static LauncherChoice plugin(
      PluginSpec spec, ImmutableList<Path> places, Closer resources) {
    PluginRegistry registry = LauncherPlugins.load(places);
    resources.register(registry::close);
    ImmutableList<Path> forNodes = LauncherPlugins.withoutLaunchers(registry, places);
    try {
      return new LauncherChoice(registry.create(Launcher.KIND, spec, Bindings.none()), forNodes);
    } catch (UserException e) {
      throw e.inOption(LAUNCHER);
    }
  }
}
