package dev.garrison.runner.cli;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.OutputChecks;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunFileNames;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.recommendation.task.ReplacedDefence;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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
      ImmutableList.of(
          HostFlags.LIST.name(),
          HostFlags.DESCRIBE.name(),
          HostFlags.DESCRIBE_ASSIGNMENT.name(),
          HostFlags.CHECK_DATA.name());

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
    return read(warning -> System.err.println("warn: " + warning), words);
  }

  /**
   * Like {@link #parse}, and hands over the warnings about ignored options instead of printing
   * them.
   */
  public static Request read(Consumer<String> warnings, String... words) {
    Arguments given = arguments(words);
    OptionValues options = ReplacedDefence.complete(given);
    try {
      Request request = of(options, warnings);
      // The given options also name the file that the others came from.
      OutputChecks.check(options.with(given));
      return request;
    } catch (UserException e) {
      throw ConfigFile.locate(e, given);
    }
  }

  private static Request of(OptionValues options, Consumer<String> warnings) {
    ImmutableList<Path> plugins = RunConfig.plugins(options);
    Action action = action(options, warnings);
    Optional<Path> stdoutTo = HostFlags.STDOUT_TO.get(options);
    Optional<Path> stderrTo = HostFlags.STDERR_TO.get(options);
    stdoutTo.ifPresent(file -> checkLog(HostFlags.STDOUT_TO.name(), file));
    stderrTo.ifPresent(file -> checkLog(HostFlags.STDERR_TO.name(), file));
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

  private static Action action(OptionValues options, Consumer<String> warnings) {
    if (options.has("help")) {
      if (!options.text("help").orElse("all").equals("all")) {
        throw UserException.expected("help", "all or nothing", options.text("help").orElseThrow());
      }
      return new Help(options.text("help").isPresent());
    } else if (HostFlags.VERSION.isGiven(options)) {
      return new Version();
    }
    List<String> pages = PAGES.stream().filter(options::has).toList();
    if (pages.size() > 1) {
      throw new UserException(
          "--%s, --%s: give one of the two".formatted(pages.get(0), pages.get(1)));
    }
    if (HostFlags.LIST.isGiven(options)) {
      return new ListPlugins(options.text(HostFlags.LIST.name()));
    } else if (HostFlags.DESCRIBE.isGiven(options)) {
      return new Describe(HostFlags.DESCRIBE.required(options, "name a plugin; see --list"));
    }
    if (HostFlags.DESCRIBE_ASSIGNMENT.isGiven(options)) {
      if (!Flags.ASSIGNMENT.isGiven(options) || !Flags.NB_WORKERS.isGiven(options)) {
        throw HostFlags.DESCRIBE_ASSIGNMENT.refusal(
            "goes with --assignment NAME and --nb-workers N");
      }
      return new DescribeAssignment(
          Flags.ASSIGNMENT.find(options).orElseThrow(), Flags.NB_WORKERS.get(options));
    }
    if (HostFlags.CHECK_DATA.isGiven(options) && !HostFlags.CLIENT.isGiven(options)) {
      return new CheckData(RunConfig.experiment(options), RunConfig.seed(options));
    }
    if (HostFlags.CLIENT.isGiven(options)) {
      if (HostFlags.INSECURE.isGiven(options) && HostFlags.CREDENTIALS.isGiven(options)) {
        warnings.accept("--credentials: ignored: --insecure uses none; leave one of the two out");
      }
      return new Client(ClientRequest.read(options, System.getenv()));
    }
    Option.refuseAny(
        options, "say where, with --client HOST:PORT", HostFlags.ATTACH, HostFlags.STOP_RUN);
    return new Run(RunConfig.ofCommandLine(options, warnings));
  }
}
