package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * Where a run's files go. Empty means not written.
 *
 * @param runDir the run's folder: provenance, metrics, checkpoints, plots
 * @param isNew whether that is a generated name for a new run; if it is taken, another one is used
 * @param checkpointKeep number of checkpoints to keep
 * @param summaryDir TensorBoard event files
 * @param evaluationFile evaluations
 * @param exportDir the SavedModel
 * @param predictions what the model says of each test example
 */
public record Outputs(
    Optional<Path> runDir,
    boolean isNew,
    int checkpointKeep,
    Optional<Path> summaryDir,
    Optional<Path> evaluationFile,
    Optional<Path> exportDir,
    Optional<Path> predictions) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");
  private static final String EVALUATIONS = "eval";

  static Outputs read(OptionValues options, String experiment, String aggregator) {
    boolean isNew = !HostFlags.CHECKPOINT_DIR.isGiven(options);
    Optional<Path> runDir =
        isNew ? Optional.of(made(experiment, aggregator)) : HostFlags.CHECKPOINT_DIR.get(options);
    runDir.ifPresent(dir -> OutputPlace.checkFolder(HostFlags.CHECKPOINT_DIR.name(), dir));
    Optional<Path> summaryDir = HostFlags.SUMMARY_DIR.find(options).orElse(runDir);
    summaryDir.ifPresent(dir -> OutputPlace.checkFolder(HostFlags.SUMMARY_DIR.name(), dir));
    Optional<Path> evaluationFile =
        HostFlags.EVALUATION_FILE.find(options).orElse(runDir.map(dir -> dir.resolve(EVALUATIONS)));
    evaluationFile.ifPresent(
        file -> OutputPlace.checkStream(HostFlags.EVALUATION_FILE.name(), file));
    evaluationFile
        .filter(file -> !file.endsWith(EVALUATIONS))
        .ifPresent(file -> RunFileNames.refuse(HostFlags.EVALUATION_FILE.name(), file));
    Optional<Path> exportDir = HostFlags.EXPORT_DIR.get(options);
    // With these options, a command may be repeated after the run has exported its model.
    exportDir.ifPresent(
        Flags.UNTIL_STEP.isGiven(options) || HostFlags.DELIVER_TO.isGiven(options)
            ? dir -> OutputPlace.checkFolder(HostFlags.EXPORT_DIR.name(), dir)
            : dir -> OutputPlace.checkNewFolder(HostFlags.EXPORT_DIR.name(), dir));
    Optional<Path> predictions = RunFileNames.output(options, HostFlags.PREDICTIONS.name());
    return new Outputs(
        runDir,
        isNew,
        HostFlags.CHECKPOINT_KEEP.get(options),
        summaryDir,
        evaluationFile,
        exportDir,
        predictions);
  }

  private static Path made(String experiment, String aggregator) {
    String simple = aggregator.substring(aggregator.lastIndexOf('.') + 1);
    return Path.of(
        "runs",
        TIME.format(LocalDateTime.now())
            + "-"
            + experiment.substring(experiment.lastIndexOf('.') + 1)
            + "-"
            + simple);
  }

  /** The same with another run folder, including the files that are in it by default. */
  public Outputs in(Path dir) {
    Path before = runDir.orElseThrow();
    Path evaluations = before.resolve(EVALUATIONS);
    return new Outputs(
        Optional.of(dir),
        isNew,
        checkpointKeep,
        summaryDir.map(folder -> folder.equals(before) ? dir : folder),
        evaluationFile.map(file -> file.equals(evaluations) ? dir.resolve(EVALUATIONS) : file),
        exportDir,
        predictions);
  }
}
