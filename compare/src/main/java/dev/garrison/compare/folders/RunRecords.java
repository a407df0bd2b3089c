package dev.garrison.compare.folders;

import dev.garrison.core.files.UncheckedIo;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.Point;
import dev.garrison.results.records.RunCurves;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The numbers that a run has recorded, for plots and sweeps. {@link SavedRun} has its settings.
 *
 * @param folder the run's
 */
public record RunRecords(Path folder) {
  private static final Logger LOG = LogManager.getLogger();
  private static final String EVALUATIONS = "eval";
  private static final String STEPS = "metrics.csv";

  /** The curves of a run, finished or not; empty if the folder has no records. */
  public Optional<RunCurves> curves() throws IOException {
    Path eval = folder.resolve(EVALUATIONS);
    Path metrics = folder.resolve(STEPS);
    if (!Files.exists(eval) && !Files.exists(metrics)) {
      return Optional.empty();
    }
    RunCurves run = RunCurves.read(metrics, Optional.of(eval));
    if (Files.exists(metrics) && run.training().isEmpty()) {
      LOG.warn(
          "{}: no step in it that this version can read; its training loss is left out", metrics);
    }
    return Optional.of(run);
  }

  /** Returns the finite values of a score, by its key in the evaluations. */
  public List<Point> points(String key) {
    return RunCurves.points(lines(), key);
  }

  /** Returns the keys of the scores that the evaluations have. */
  public List<String> scoreKeys() {
    return lines().stream().flatMap(line -> line.metrics().keySet().stream()).distinct().toList();
  }

  private List<EvaluationLine> lines() {
    return UncheckedIo.get(() -> EvaluationFile.read(folder.resolve(EVALUATIONS)));
  }

  /** Metrics by step and name, without the evaluations that an interruption added. */
  public NavigableMap<Long, Map<String, Double>> evaluations(long lastStep) throws IOException {
    // A red team's run has no description, and is never resumed
    long delta = SavedRun.find(folder).map(RunRecords::evaluationDelta).orElse(0L);
    NavigableMap<Long, Map<String, Double>> evaluations = new TreeMap<>();
    for (EvaluationLine line : EvaluationFile.read(folder.resolve(EVALUATIONS))) {
      if (delta <= 0 || line.step() % delta == 0 || line.step() == lastStep) {
        evaluations.put(line.step(), line.metrics());
      }
    }
    return evaluations;
  }

  private static long evaluationDelta(SavedRun run) {
    return run.get(
        json -> json.getAsJsonObject("run").getAsJsonObject("evaluation").get("delta").getAsLong());
  }

  /** A value of each step. */
  public DoubleStream ofSteps(ToDoubleFunction<StepMetrics> value) {
    DoubleStream.Builder values = DoubleStream.builder();
    UncheckedIo.run(
        () -> MetricsFile.read(folder.resolve(STEPS), row -> values.add(value.applyAsDouble(row))));
    return values.build();
  }
}
