package dev.garrison.tools.evaluate;

import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.tools.detox.DetoxNames;
import dev.garrison.tools.translated.NamedData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The request of one {@code bin/evaluate} command line.
 *
 * @param modelDir the run's folder; need not exist yet
 * @param every evaluates checkpoints whose step is a multiple of this, at least 1
 * @param batchSize examples computed at once; empty for the run's own number
 * @param network the network the run is expected to train; empty for any
 * @param dataset the data set likewise
 * @param lastStep the last step to evaluate, the greatest number for the run's last
 * @param csv the file that gets a line for each checkpoint
 */
record EvaluateRequest(
    Path modelDir,
    int every,
    OptionalInt batchSize,
    Optional<String> network,
    Optional<NamedData> dataset,
    int lastStep,
    Optional<Path> csv) {
  private static final String HEADER =
      "Evaluates every checkpoint of a run on the test examples, the oldest first, and"
          + " waits for the next one until the run is over. Runs are those of garrison detox"
          + " and garrison train.\n\nOptions:";

  private static final String FOOTER =
      "\nPrec@5 is the share of examples whose class is among the five with the greatest outputs. Exit"
          + " status: 0 all is evaluated, or ended by a signal; 1 the machine failed; 2 a mistake in the"
          + " command, or an option that contradicts the run.";

  static final CommandSyntax SYNTAX =
      new CommandSyntax("garrison evaluate RUN [options]", HEADER, FOOTER, "RUN");
  private static final Option<Path> MODEL_DIR =
      SYNTAX
          .path("model-dir", "DIR", "in place of RUN: a folder in which a run may begin later")
          .orElse("output/models");
  private static final Option<Integer> EVAL_FREQ =
      SYNTAX
          .integer(
              "eval-freq",
              "N",
              1,
              "evaluate only checkpoints whose step is a multiple of this; default: all")
          .orElse(1);
  private static final Option<Integer> BATCH_SIZE =
      SYNTAX.integer(
          "eval-batch-size", "N", 1, "examples computed at once; default: as the run does");
  private static final Option<String> NETWORK =
      SYNTAX.parsed(
          "network", "NET", DetoxNames.NETWORKS::read, "like ResNet18; default: the run's");
  private static final Option<NamedData> DATASET =
      SYNTAX.parsed(
          "dataset", "NAME", DetoxNames.DATASETS::read, "like Cifar10; default: the run's");
  private static final Option<Integer> LAST_STEP =
      SYNTAX.integer("last-step", "N", 0, "end when the checkpoints up to this step are evaluated");
  private static final Option<Path> CSV =
      SYNTAX.path("csv", "FILE", "append a line for each checkpoint to this file as well");

  /**
   * Reads a command line.
   *
   * @throws UserException naming the option, its value and what was expected
   */
  static EvaluateRequest of(Arguments arguments) {
    Path modelDir = folder(arguments);
    Optional<Path> csv = CSV.find(arguments);
    if (csv.isPresent()) {
      checkTable(csv.get(), modelDir);
    }
    return new EvaluateRequest(
        modelDir,
        EVAL_FREQ.get(arguments),
        BATCH_SIZE.find(arguments).map(OptionalInt::of).orElse(OptionalInt.empty()),
        NETWORK.find(arguments),
        DATASET.find(arguments),
        LAST_STEP.find(arguments).orElse(Integer.MAX_VALUE),
        csv);
  }

  /** Only the folder of DETOX's option is waited for, since its run may begin later. */
  private static Path folder(Arguments arguments) {
    if (arguments.operands().isEmpty()) {
      Path dir = MODEL_DIR.get(arguments);
      if (Files.exists(dir) && !Files.isDirectory(dir)) {
        throw MODEL_DIR.refusal(dir, "is not a folder; name that of a run");
      }
      return dir;
    }
    if (MODEL_DIR.isGiven(arguments)) {
      throw MODEL_DIR.refusal("RUN names the folder already; give one of the two");
    }
    return SavedRun.read(UserPath.parse(arguments.operands().get(0))).folder();
  }

  private static void checkTable(Path file, Path modelDir) {
    OutputPlace.checkFile(CSV.name(), file);
    new CommandInputs().addModel(modelDir).checkFile(CSV.name(), file);
    if (!Scores.headerOf(file).orElse(Scores.HEADER).startsWith(Scores.SHORT_HEADER)) {
      throw CSV.refusal(file, "holds something other than scores; name another file");
    }
  }
}
