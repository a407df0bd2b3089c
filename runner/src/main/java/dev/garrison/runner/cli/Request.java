package dev.garrison.runner.cli;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunFileNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.Options;

/**
 * The request of one command line.
 *
 * @param plugins jars and class folders with the user's plugins
 * @param action what to do
 * @param stdoutTo file that gets a copy of standard output
 * @param stderrTo file that gets a copy of standard error
 */
public record Request(
    ImmutableList<Path> plugins, Action action, Optional<Path> stdoutTo, Optional<Path> stderrTo) {

  /** Options that print something and exit. Help and version take precedence over them. */
  private static final ImmutableList<String> PAGES =
      ImmutableList.of("list", "describe", "describe-assignment", "check-data");

  /** What to do. */
  public sealed interface Action {}

  /** Print the help, with all options or the usual ones. */
  public record Help(boolean all) implements Action {}

  /** Print the version. */
  public record Version() implements Action {}

  /** Print the available plugins. */
  public record ListPlugins(Optional<String> kind) implements Action {}

  /** Print the details of one plugin. */
  public record Describe(String name) implements Action {}

  /** Print which worker computes which batches. */
  public record DescribeAssignment(PluginSpec assignment, int workers) implements Action {}

  /** Read all data of an experiment once. */
  public record CheckData(PluginSpec experiment, Seed seed) implements Action {}

  /** Send a command to a parameter server node. */
  public record Client(ClientRequest request) implements Action {}

  /** Train. */
  public record Run(RunConfig config) implements Action {}

  /**
   * Reads a command line.
   *
   * @throws UserException naming the option, its value and what was expected
   */
  public static Request parse(String... words) {
    Arguments given = arguments(words);
    OptionValues options = ConfigFile.complete(given);
    try {
      return of(options);
    } catch (UserException e) {
      throw ConfigLines.locate(e, given);
    }
  }

  private static Request of(OptionValues options) {
    ImmutableList<Path> plugins = RunConfig.plugins(options);
    Action action = action(options);
    Optional<Path> stdoutTo = options.path("stdout-to");
    Optional<Path> stderrTo = options.path("stderr-to");
    stdoutTo.ifPresent(file -> checkLog("stdout-to", file));
    stderrTo.ifPresent(file -> checkLog("stderr-to", file));
    return new Request(plugins, action, stdoutTo, stderrTo);
  }

  /**
   * The options of a command line, with abbreviations resolved. Does not check their values.
   *
   * @throws UserException for an unknown or ambiguous option, a missing value, a stray word
   */
  public static Arguments arguments(String... words) {
    return Arguments.parse(CommandLineOptions.all(), words);
  }

  /** All options of the runner, in a new object. */
  public static Options options() {
    return CommandLineOptions.all();
  }

  private static void checkLog(String option, Path file) {
    OutputPlace.checkStream(option, file);
    RunFileNames.refuse(option, file);
  }

  private static Action action(OptionValues options) {
    if (options.has("help")) {
      if (!options.text("help").orElse("all").equals("all")) {
        throw UserException.expected("help", "all or nothing", options.text("help").orElseThrow());
      }
      return new Help(options.text("help").isPresent());
    } else if (options.has("version")) {
      return new Version();
    }
    List<String> pages = PAGES.stream().filter(options::has).toList();
    if (pages.size() > 1) {
      throw new UserException(
          "--%s, --%s: give one of the two".formatted(pages.get(0), pages.get(1)));
    }
    if (options.has("list")) {
      return new ListPlugins(options.text("list"));
    } else if (options.has("describe")) {
      return new Describe(options.required("describe", "name a plugin; see --list"));
    }
    if (options.has("describe-assignment")) {
      if (!options.has("assignment") || !options.has("nb-workers")) {
        throw UserException.option(
            "describe-assignment", "goes with --assignment NAME and --nb-workers N");
      }
      return new DescribeAssignment(
          options.plugin("assignment").orElseThrow(), options.integer("nb-workers", 0, 1));
    }
    if (options.has("check-data") && !options.has("client")) {
      return new CheckData(RunConfig.experiment(options), RunConfig.seed(options));
    }
    if (options.has("client")) {
      return new Client(ClientRequest.read(options, System.getenv()));
    }
    for (String option : List.of("attach", "stop-run")) {
      if (options.has(option)) {
        throw UserException.option(option, "say where, with --client HOST:PORT");
      }
    }
    return new Run(RunConfig.of(options));
  }
}
