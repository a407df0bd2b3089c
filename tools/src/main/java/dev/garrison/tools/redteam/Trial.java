package dev.garrison.tools.redteam;

import dev.garrison.runner.records.EvaluationLine;
import dev.garrison.tools.sweep.store.StoredRun;
import java.util.Locale;
import java.util.Map;

/**
 * A completed run.
 *
 * @param key identifies the run
 * @param last final accuracy, 0 if the model diverged
 * @param best greatest accuracy of all evaluations, 0 if the model diverged
 * @param diverged whether the model diverged
 * @param skipped number of steps without an update, 0 if the model diverged
 * @param seconds time to train and evaluate
 */
record Trial(
    TrialKey key,
    double last,
    double best,
    boolean diverged,
    long skipped,
    double seconds,
    Detail detail) {
  Trial(TrialKey key, double last, double best, boolean diverged, long skipped, double seconds) {
    this(key, last, best, diverged, skipped, seconds, Detail.NONE);
  }

  Trial with(Detail known) {
    return new Trial(key, last, best, diverged, skipped, seconds, known);
  }

  /** What a red team keeps of a run's scores. */
  static Trial of(TrialKey key, StoredRun.Result result) {
    Map<String, Double> scores = result.scores();
    double last = result.diverged() ? 0 : scores.get(EvaluationLine.ACCURACY);
    return new Trial(
        key,
        last,
        scores.getOrDefault(StoredRun.Result.BEST, last),
        result.diverged(),
        scores.getOrDefault(StoredRun.Result.SKIPPED, 0.0).longValue(),
        result.seconds());
  }

  /** The result and the time, for a line of progress. */
  String outcome() {
    return (diverged ? "diverged" : String.format(Locale.ROOT, "%.4f", last))
        + String.format(Locale.ROOT, "  %.1f s", seconds);
  }
}
