package dev.garrison.tools.signsgd;

import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.training.ObservedRun;
import dev.garrison.runner.training.ProgressView;
import dev.garrison.runner.training.RunObserver;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Measures the model after every epoch as each worker would: the loss and accuracy on the worker's
 * own training examples and on all test examples. All workers have the same model, so they share
 * the test scores. Byzantine workers, whose rows are forged, are not measured.
 */
final class EpochRecorder implements RunObserver, AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();

  private final SignSgdRequest request;

  private ObservedRun run;
  private MetricTables tables;
  private EpochBar bar;
  private volatile long epoch;
  private Scores latest;

  /** Shows the progress on standard error, and at verbosity 2 all metrics on standard output. */
  EpochRecorder(SignSgdRequest request) {
    this.request = request;
  }

  @Override
  public void begin(ObservedRun observed) {
    run = observed;
    epoch = observed.firstStep() / observed.stepsPerEpoch();
    tables = new MetricTables(request.folder(), request, observed.shards().keySet(), epoch);
    if (observed.firstStep() > 0) {
      LOG.info("resuming with epoch {} of {}", epoch + 1, request.study().epochs());
      dropEvaluationOfStop();
    }
  }

  /**
   * Removes the extra evaluation of a run that was stopped within an epoch, which an uninterrupted
   * run does not have.
   */
  private void dropEvaluationOfStop() {
    UncheckedIo.run(() ->
        EvaluationFile.cutBack(request.folder().resolve("eval"), epoch * run.stepsPerEpoch()));
  }

  @Override
  public ProgressView progress(long first, long last) {
    if (request.verbose() == 2) {
      return ProgressView.none();
    }
    bar = new EpochBar(System.err, Terminal.width(0), run.stepsPerEpoch(), last);
    return bar;
  }

  @Override
  public void evaluated(long step, Parameters parameters, Evaluation test) {
    if (step == 0 || step % run.stepsPerEpoch() != 0) {
      return;
    }
    TreeMap<Integer, Scores> workers = new TreeMap<>();
    run.shards()
        .forEach(
            (worker, shard) -> workers.put(worker, Scores.of(training(parameters, shard), test)));
    latest = Scores.mean(workers.values());
    tables.add(step / run.stepsPerEpoch(), latest, workers);
    epoch = step / run.stepsPerEpoch();
    switch (request.verbose()) {
      case 1 -> bar.show(latest);
      case 2 -> print(workers);
      default -> {}
    }
  }

  private Evaluation training(Parameters parameters, int[] shard) {
    return run.replica()
        .evaluate(
            parameters, run.experiment().train().subset(shard), run.experiment().evalBatchSize());
  }

  private void print(SortedMap<Integer, Scores> workers) {
    StringBuilder text = new StringBuilder();
    workers.forEach((worker, scores) -> line(text, "worker " + worker, scores));
    line(text, "mean", latest);
    System.out.print(text);
  }

  private void line(StringBuilder text, String who, Scores scores) {
    text.append(
        "epoch %d/%d  %-10s  %s  %s%n"
            .formatted(epoch, request.study().epochs(), who, scores.training(), scores.test()));
  }

  /**
   * Allows no checkpoint at the run's end, so that a run killed before its result is recorded
   * repeats its last steps.
   */
  @Override
  public boolean maySave(long step) {
    tables.flush();
    return step / run.stepsPerEpoch() <= epoch
        && step < request.study().epochs() * run.stepsPerEpoch();
  }

  /** Number of measured epochs, including those before the run was resumed. */
  long epoch() {
    return epoch;
  }

  /**
   * Means over the workers after the last measured epoch; empty if none was measured since the run
   * was started or resumed.
   */
  Optional<Scores> latest() {
    return Optional.ofNullable(latest);
  }

  /** Writes the remaining rows to the files. */
  @Override
  public void close() {
    if (tables != null) {
      tables.close();
    }
  }
}
