package dev.garrison.tools.detox;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.tools.translated.OwnWords;
import java.util.Optional;

/**
 * The request of one {@code garrison detox} command line.
 *
 * @param run what the runner is to do
 * @param hosts the cluster that does it; empty for this process
 * @param checkpointStep step of the checkpoint to go on from; 0 for whatever is there
 * @param ignored options that were given and change nothing
 */
record DetoxRequest(
    RunConfig run, Optional<Hosts> hosts, int checkpointStep, ImmutableList<String> ignored) {
  /** This program's options by those of the runner that are made of them. */
  static final OwnWords WORDS =
      new OwnWords(
          ImmutableMap.<String, String>builder()
              .put("np", "-n")
              .put("nb-workers", "-n")
              .put("nb-decl-byz-workers", "--worker-fail")
              .put("nb-real-byz-workers", "--worker-fail")
              .put("experiment", "--dataset, --network")
              .put("aggregator", "--mode")
              .put("pre-aggregators", "--mode")
              .put("assignment", "--approach")
              .put("optimizer", "--momentum")
              .put("learning-rate", "--lr")
              .put("server", "--hostfile")
              .put("until-step", "--max-steps")
              .put("checkpoint-dir", "--train-dir")
              .buildOrThrow(),
          "name another folder, or begin anew with --overwrite");

  private static final String START = "checkpoint-step";

  /**
   * Reads a command line.
   *
   * @return empty if it asks for help
   * @throws UserException naming the option, its value and what was expected
   */
  static Optional<DetoxRequest> parse(String... words) {
    Arguments arguments = Arguments.parse(DetoxOptions.all(), words);
    if (arguments.has("help")) {
      return Optional.empty();
    }
    if (arguments.has(START) && arguments.has("overwrite")) {
      throw new UserException("--checkpoint-step, --overwrite: give one of the two");
    }
    try {
      Optional<Hosts> hosts =
          arguments.text("hostfile").map(file -> Hosts.read(file, System.getenv()));
      Translation translation = new Translation(arguments, hosts);
      return Optional.of(
          new DetoxRequest(
              translation.run(), hosts, arguments.integer(START, 0, 0), translation.ignored()));
    } catch (UserException e) {
      throw WORDS.of(e);
    }
  }

  /** The program of {@code bin} that does the same. */
  String program() {
    return hosts.isPresent() ? "deploy" : "runner";
  }

  /** Its command line. */
  ImmutableList<String> words() {
    ImmutableList<String> runner = runnerWords();
    return hosts.map(cluster -> deployerWords(cluster, runner)).orElse(runner);
  }

  private ImmutableList<String> runnerWords() {
    OptionValues options = run.options();
    ImmutableList.Builder<String> words = ImmutableList.builder();
    for (String option : options.given()) {
      // The deployer itself tells its runner of the cluster
      if (!option.equals("server")) {
        words.add("--" + option).addAll(options.all(option));
      }
    }
    return words.build();
  }

  private static ImmutableList<String> deployerWords(Hosts cluster, ImmutableList<String> runner) {
    return ImmutableList.of(cluster.source(), "--runner", ShellWords.join(runner));
  }
}
