package dev.garrison.runner.cli;

import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Expands {@code garrison resume RUN} into an ordinary command line of the runner. */
public final class ResumeWords {
  private static final OptionSet OWN = new OptionSet();
  private static final Option<Boolean> LOCAL =
      OWN.flag("local", "go on in this process, without the run's cluster");
  private static final String HEADER =
      "Goes on with the run in a folder, on its cluster if it had one. It makes the planned steps that are missing, or as many as you ask for. A learning rate that falls to zero at the planned end falls once more over the further steps.\n\nOptions:";
  private static final String FOOTER =
      "\nThe other options and the exit status are those of garrison train. If the cluster is down, garrison deploy RUN starts it and resumes the run.";

  private ResumeWords() {}

  /** The text of {@code --help}. */
  public static String help(int width) {
    OptionSet set = OptionSet.withHelp().with(OWN);
    set.one(Flags.MAX_STEP.name(), "STEPS", "make this many more steps");
    set.one(Flags.MAX_EPOCH.name(), "EPOCHS", "make this many more epochs");
    set.one(Flags.UNTIL_STEP.name(), "STEPS", "end at this step");
    return HelpText.of(width, "garrison resume RUN [options]", HEADER, set.options(), FOOTER);
  }

  /** Reads the words after {@code garrison resume}. */
  public static Arguments parse(String... words) {
    return Arguments.parse(Request.options().addOptions(OWN.options()), List.of("RUN"), words);
  }

  /**
   * Returns the runner's words, or says that there is nothing to do and returns none.
   *
   * @throws UserException if the folder has no run, or the run's cluster is down
   */
  public static Optional<List<String>> expand(Arguments given) {
    Path dir = UserPath.parse(given.operand(0, "RUN", "name the folder of a run"));
    ResumedRun run = new ResumedRun(dir);
    OptionValues own = given.without(OWN.names());
    if (own.given().isEmpty() && run.isComplete()) {
      run.checkLastCheckpoint();
      System.out.printf(
          "the run has made its %d steps; for more, add --max-step N%n", run.plannedStep());
      return Optional.empty();
    }
    OptionValues options = run.options(own).with(HostFlags.NO_WAIT.name(), List.of());
    if (LOCAL.isGiven(given)) {
      HostFlags.SERVER.refuseIfGiven(given, "does not go with --local; give one of the two");
      return Optional.of(options.with(HostFlags.SERVER.name(), ConfigFile.NO_SERVER).words());
    }
    Optional<ClusterSpec> cluster = run.cluster();
    if (cluster.isEmpty() || HostFlags.SERVER.isGiven(given) || HostFlags.CLIENT.isGiven(given)) {
      return Optional.of(options.words());
    }
    if (!HostFlags.ADDRESS_BOOK.isGiven(given) && !answers(cluster.get())) {
      throw new UserException(isDown(dir, cluster.get(), own.words()));
    }
    return Optional.of(options.with(HostFlags.SERVER.name(), cluster.get().canonical()).words());
  }

  /**
   * Returns the words of {@code garrison resume} if a command of {@code garrison train} names a
   * run's folder and nothing to train.
   */
  public static Optional<Arguments> meantBy(String... words) {
    if (words.length > 0 && ResumedRun.isFolder(words[0])) {
      return Optional.of(parse(words));
    }
    Arguments given =
        Arguments.parse(
            CommandLineOptions.withLabel(), Collections.nCopies(words.length, "FILE"), words);
    Optional<String> dir = given.text(HostFlags.CHECKPOINT_DIR.name()).filter(ResumedRun::isFolder);
    OptionValues rest = given.without(Flags.names(HostFlags.CHECKPOINT_DIR));
    if (dir.isEmpty()
        || !given.operands().isEmpty()
        || !Flags.in(Scope.LENGTH, Scope.PROCESS).containsAll(rest.given())) {
      return Optional.empty();
    }
    return Optional.of(
        parse(Stream.concat(dir.stream(), rest.words().stream()).toArray(String[]::new)));
  }

  /** Explains the wait of a run that has its cluster from {@code --from}, if that is down. */
  public static Optional<String> warning(RunConfig config, String... words) {
    if (config.cluster().isEmpty()) {
      return Optional.empty();
    }
    Arguments given = Request.arguments(words);
    ClusterSpec cluster = config.cluster().get().spec();
    return given
        .text(ConfigFile.OPTION)
        .filter(from -> !HostFlags.SERVER.isGiven(given) && !cluster.hasFreePorts())
        .flatMap(ConfigFile::runFolder)
        .filter(dir -> !answers(cluster))
        .map(dir ->
            isDown(dir, cluster, List.of())
                + "; --server - leaves the cluster out of this command");
  }

  /** Both remedies repeat the given options, since the folder does not store where outputs go. */
  private static String isDown(Path dir, ClusterSpec cluster, List<String> options) {
    String run =
        ShellWords.join(Stream.concat(Stream.of(dir.toString()), options.stream()).toList());
    return "the cluster in %s is down; deploy it again and resume with \"garrison deploy %s\", or go on in one process with \"garrison resume %s --local\""
        .formatted(
            dir.resolve(SavedRun.FILE), (cluster.hasFreePorts() ? "CLUSTER " : "") + run, run);
  }

  private static boolean answers(ClusterSpec cluster) {
    return !cluster.hasFreePorts() && ClusterProbe.anyListens(cluster.nodes());
  }
}
