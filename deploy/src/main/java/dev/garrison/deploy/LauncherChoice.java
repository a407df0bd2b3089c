package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.CLUSTER;
import static dev.garrison.deploy.DeployOptions.DEPLOY;
import static dev.garrison.deploy.DeployOptions.DOCTOR;
import static dev.garrison.deploy.DeployOptions.LAUNCHER;
import static dev.garrison.deploy.DeployOptions.MPI;
import static dev.garrison.deploy.DeployOptions.PLUGINS;
import static dev.garrison.deploy.DeployOptions.SSH;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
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
  private static final String CLIENT = "ssh";

  /**
   * Reads the options and lets the launcher check the cluster.
   *
   * @param nodes their addresses
   * @param resources closed when no node is left, since a launcher may load its classes until then
   * @throws UserException if there is no such launcher, or it refuses its arguments or the cluster
   */
  static LauncherChoice read(
      OptionValues arguments, ImmutableMap<TaskId, HostAndPort> nodes, Closer resources) {
    if (SSH.isGiven(arguments) && LAUNCHER.isGiven(arguments)) {
      throw new UserException(
          "--ssh, --launcher: both say how to start nodes; leave one of the two out");
    }
    ImmutableList<Path> places = PLUGINS.get(arguments);
    if (!DEPLOY.isGiven(arguments) && !DOCTOR.isGiven(arguments)) {
      // This process serves one node itself; the machine may have no ssh
      return new LauncherChoice(new LocalLauncher(), places);
    }
    Optional<PluginSpec> spec = named(arguments);
    String command = SSH.find(arguments).orElse(CLIENT);
    if (spec.isEmpty() && !SSH.isGiven(arguments)) {
      return new LauncherChoice(DefaultLauncher.of(nodes.values(), () -> ssh(CLIENT)), places);
    }
    LauncherChoice choice =
        spec.isPresent()
            ? plugin(spec.get(), places, resources)
            : new LauncherChoice(ssh(command), places);
    try {
      choice.launcher().check(nodes);
    } catch (UserException e) {
      throw (spec.isPresent()
              ? LAUNCHER.refusal(spec.get(), e.getMessage())
              : SSH.refusal(command, e.getMessage()))
          .because(e);
    }
    return choice;
  }

  /** The launcher that the options name or imply; empty for that of {@code --ssh}. */
  private static Optional<PluginSpec> named(OptionValues arguments) {
    String text = LAUNCHER.find(arguments).orElse("");
    if (text.equals("spark")) {
      throw LAUNCHER.refusal(
          text,
          "Spark places nodes itself; give the runner's options to spark-submit garrison-spark.jar, see docs/spark.md");
    }
    if (text.matches("[^,]*[/ ].*")) {
      return Optional.of(new PluginSpec("command", ImmutableMap.of("words", text)));
    }
    if (LAUNCHER.isGiven(arguments) || SSH.isGiven(arguments)) {
      return arguments.plugin(LAUNCHER.name());
    }
    if (MPI.isGiven(arguments)) {
      return Optional.of(PluginSpec.of("mpirun"));
    }
    return CLUSTER
        .find(arguments)
        .filter(cluster -> cluster.startsWith("slurm"))
        .map(cluster -> PluginSpec.of("srun"));
  }

  /** Without a registry, which takes a moment to load. */
  private static Launcher ssh(String command) {
    try {
      return command.equals("local") ? new LocalLauncher() : new SshLauncher(command);
    } catch (UserException e) {
      throw e.inOption(SSH.name());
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
      throw e.inOption(LAUNCHER.name());
    }
  }
}
