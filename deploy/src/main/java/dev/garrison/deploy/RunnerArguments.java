package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.INSECURE;
import static dev.garrison.deploy.DeployOptions.MPI;
import static dev.garrison.deploy.DeployOptions.PS_JOB_NAME;
import static dev.garrison.deploy.DeployOptions.TRANSPORT;
import static dev.garrison.deploy.DeployOptions.UDP;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.experiments.bundled.Shards;
import dev.garrison.experiments.formats.DataFormat;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.recommendation.task.ReplacedDefence;
import dev.garrison.runner.shortform.ShortForm;
import dev.garrison.runner.shortform.TypedNames;
import dev.garrison.runner.training.EarlyCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The runner's arguments: those in {@code --runner}, and those that follow from the cluster. */
final class RunnerArguments {
  private RunnerArguments() {}

  /**
   * Adds missing arguments and lets the runner's parser check them all, so that mistakes are found
   * before anything is started.
   *
   * @param text of {@code --runner}, written as in a shell
   * @param plugins the user's jars and class folders
   * @throws UserException if the runner would refuse it
   */
  static ImmutableList<String> read(
      OptionValues arguments, String text, ClusterMembers roster, List<Path> plugins) {
    ImmutableList<String> udp =
        UDP.isGiven(arguments)
            ? ImmutableList.of("--udp", UDP.get(arguments).toString())
            : ImmutableList.of();
    try {
      ImmutableList<String> words =
          complete(arguments, CommandWords.split(text), roster, plugins, udp);
      config(words);
      return words;
    } catch (UserException e) {
      throw TypedNames.inRunner(e, text);
    }
  }

  /** The options in the runner's words, with those of the file that they name. */
  static OptionValues options(List<String> words) {
    return ReplacedDefence.complete(parse(words));
  }

  /** Refuses the plugins, arguments and defence that the runner would refuse without its data. */
  static void check(List<String> words) {
    try {
      config(words).ifPresentOrElse(EarlyCheck::of, () -> EarlyCheck.ofNames(options(words)));
    } catch (UserException e) {
      throw TypedNames.inRunner(e, String.join(" ", words));
    }
  }

  /** Refuses the user's data files that a server on this machine would not find. */
  static void checkFiles(List<String> words) {
    try {
      config(words).map(RunConfig::experiment).ifPresent(RunnerArguments::checkFiles);
    } catch (UserException e) {
      throw TypedNames.inRunner(e, String.join(" ", words));
    }
  }

  /** Other experiments may download their files, or give these arguments another meaning. */
  private static void checkFiles(PluginSpec data) {
    Optional<String> place =
        data.isOneOf(Shards.class)
            ? Optional.of("file")
            : DataFormat.named(data.name()).map(DataFormat::placeArgument);
    if (place.isEmpty()) {
      return;
    }
    for (String argument :
        List.of(place.get(), "test-file", "validation-file", "schema", "mapping")) {
      String path = data.args().get(argument);
      if (path != null && Files.notExists(UserPath.parse(path))) {
        throw Flags.EXPERIMENT.refusal(
            "%s: no such file or folder; correct the argument %s".formatted(path, argument));
      }
    }
  }

  /** Empty if the words are no run, or name a table, from which the runner chooses the rest. */
  private static Optional<RunConfig> config(List<String> words) {
    String[] all = words.toArray(String[]::new);
    Optional<ShortForm> table = ShortForm.parse(all);
    if (table.isPresent()) {
      table.get().checkFile();
      return Optional.empty();
    }
    // The runner prints the warnings itself
    return Request.read(warning -> {}, all).action() instanceof Request.Run run
        ? Optional.of(run.config())
        : Optional.empty();
  }

  private static Arguments parse(List<String> words) {
    return Arguments.parse(
        CommandLineOptions.withLabel(),
        Collections.nCopies(words.size(), "FILE"),
        words.toArray(String[]::new));
  }

  private static ImmutableList<String> complete(
      OptionValues arguments,
      ImmutableList<String> words,
      ClusterMembers roster,
      List<Path> plugins,
      List<String> udp) {
    Arguments given = parse(words);
    ImmutableList.Builder<String> all = ImmutableList.<String>builder().addAll(words);
    if (!HostFlags.SERVER.isGiven(given)) {
      all.add("--server", roster.spec().canonical());
    }
    if (!HostFlags.PS_JOB_NAME.isGiven(given) && PS_JOB_NAME.isGiven(arguments)) {
      all.add("--ps-job-name", roster.server().job());
    }
    if (!HostFlags.INSECURE.isGiven(given) && INSECURE.isGiven(arguments)) {
      all.add("--insecure");
    }
    if (!Flags.PLUGINS.isGiven(given) && !plugins.isEmpty()) {
      all.add("--plugins");
      plugins.forEach(place -> all.add(place.toString()));
    }
    if (HostFlags.MPI.isGiven(given) && !MPI.isGiven(arguments)) {
      throw HostFlags.MPI.refusal("give it to garrison deploy, too");
    }
    if (MPI.isGiven(arguments) && !HostFlags.MPI.isGiven(given)) {
      all.add("--MPI");
    }
    if (!HostFlags.TRANSPORT.isGiven(given)) {
      TRANSPORT.find(arguments).ifPresent(name -> all.add("--transport", name));
    } else if (given.plugin(HostFlags.TRANSPORT.name()).orElseThrow().name().equals("tensorflow")
        != TRANSPORT.find(arguments).orElse("").equals("tensorflow")) {
      throw HostFlags.TRANSPORT.refusal(
          "garrison deploy starts nodes for another one; give both the same");
    }
    if (!HostFlags.NO_WAIT.isGiven(given)) {
      all.add("--no-wait");
    }
    return all.addAll(udp).build();
  }
}
