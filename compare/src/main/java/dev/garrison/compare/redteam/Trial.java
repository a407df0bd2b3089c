package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableMap;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.assessment.IdleSeeds;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.results.records.EvaluationLine;
import java.io.IOException;
import java.util.Locale;

/**
 * A completed run.
 *
 * @param key identifies the run
 * @param last final score, the worst possible one if the model diverged
 * @param best best score of all evaluations, likewise
 * @param diverged whether the model diverged
 * @param skipped number of steps without an update, 0 if the model diverged
 * @param seconds time to train and evaluate
 * @param metric the score of {@code last} and {@code best}
 * @param model all scores of the final model
 */
record Trial(
    TrialKey key,
    double last,
    double best,
    boolean diverged,
    long skipped,
    double seconds,
    Detail detail,
    Criterion metric,
    Assessment model) {
  /** A run of which only the accuracy is known. */
  Trial(TrialKey key, double last, double best, boolean diverged, long skipped, double seconds) {
    this(
        key,
        last,
        best,
        diverged,
        skipped,
        seconds,
        Detail.NONE,
        Criterion.ACCURACY,
        diverged
            ? Assessment.DIVERGED
            : Assessment.of(
                ImmutableMap.of(EvaluationLine.ACCURACY, last, StoredRun.Result.BEST, best)));
  }

  /** What a red team keeps of a finished run. */
  static Trial of(TrialKey key, StoredRun run, Criterion metric) throws IOException {
    StoredRun.Result result = run.result();
    long skipped = result.scores().getOrDefault(StoredRun.Result.SKIPPED, 0.0).longValue();
    return new Trial(key, 0, 0, result.diverged(), skipped, result.seconds())
        .judged(metric, run.assessment(false));
  }

  Trial with(Detail known) {
    return new Trial(key, last, best, diverged, skipped, seconds, known, metric, model);
  }

  /** The same run by another score; refuses one that it does not have. */
  Trial judged(Criterion by) {
    return judged(by, model);
  }

  Trial judged(Criterion by, Assessment scores) {
    double value = scores.required(by);
    return new Trial(
        key,
        value,
        scores.scores().getOrDefault(StoredRun.Result.BEST_OF + by.bestKey(), value),
        diverged,
        skipped,
        seconds,
        detail,
        by,
        scores);
  }

  /** The final score, with the sign that makes more better. */
  double merit() {
    return metric.sign() * last;
  }

  /**
   * Whether most steps were skipped. Such a run's score is mostly that of the model that it began
   * with.
   */
  boolean halted() {
    return model.scores().containsKey(StoredRun.Result.SKIPPED_MOST);
  }

  /**
   * Returns whether no attacker acted. A run that broke down may not have recorded that one did.
   */
  boolean isIdle() {
    return !diverged && !halted() && IdleSeeds.isIdle(detail.remarks());
  }

  /** The result and the time, for a line of progress. */
  String outcome() {
    return (diverged ? "diverged" : halted() ? "halted" : AttackTable.decimals(last))
        + String.format(Locale.ROOT, "  %.1f s", seconds);
  }
}
