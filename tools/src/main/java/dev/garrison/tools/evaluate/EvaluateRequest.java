package dev.garrison.tools.evaluate;

import com.google.common.io.MoreFiles;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.tools.detox.DatasetName;
import dev.garrison.tools.detox.NetworkName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    Optional<NetworkName> network,
    Optional<DatasetName> dataset,
    int lastStep,
    Optional<Path> csv) {
  private static final String MODEL_DIR = "model-dir";
  private static final String BATCH_SIZE = "eval-batch-size";
  private static final String CSV = "csv";

  /**
   * Reads a command line.
   *
   * @return empty if it asks for help
   * @throws UserException naming the option, its value and what was expected
   */
  static Optional<EvaluateRequest> parse(String... words) {
    Arguments arguments = Arguments.parse(EvaluateOptions.all(), List.of("RUN"), words);
    if (arguments.has("help")) {
      return Optional.empty();
    }
    Path modelDir = folder(arguments);
    Optional<Path> csv = arguments.path(CSV);
    csv.ifPresent(
        file -> {
          OutputPlace.checkFile(CSV, file);
          new CommandInputs().addModel(modelDir).checkFile(CSV, file);
          refuseOtherTable(file);
        });
    return Optional.of(
        new EvaluateRequest(
            modelDir,
            arguments.integer("eval-freq", 1, 1),
            arguments.has(BATCH_SIZE)
                ? OptionalInt.of(arguments.integer(BATCH_SIZE, 1, 1))
                : OptionalInt.empty(),
            arguments.text("network").map(NetworkName::parse),
            arguments.text("dataset").map(DatasetName::parse),
            arguments.integer("last-step", Integer.MAX_VALUE, 0),
            csv));
  }

  /** Only the folder of DETOX's option is waited for, since its run may begin later. */
  private static Path folder(Arguments arguments) {
    if (arguments.operands().isEmpty()) {
      Path dir = arguments.path(MODEL_DIR).orElse(Path.of("output", "models"));
      if (Files.exists(dir) && !Files.isDirectory(dir)) {
        throw UserException.option(MODEL_DIR, dir, "is not a folder; name that of a run");
      }
      return dir;
    }
    if (arguments.has(MODEL_DIR)) {
      throw UserException.option(MODEL_DIR, "RUN names the folder already; give one of the two");
    }
    return SavedRun.read(UserPath.parse(arguments.operands().get(0))).folder();
  }

  private static void refuseOtherTable(Path file) {
    try {
      if (file.toFile().length() > 0
          && !MoreFiles.asCharSource(file, StandardCharsets.UTF_8)
              .readFirstLine()
              .startsWith(Scores.SHORT_HEADER)) {
        throw UserException.option(
            CSV, file, "holds something other than scores; name another file");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
