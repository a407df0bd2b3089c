package dev.garrison.compare.redteam;

import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.sweep.store.StoredRun;
import java.nio.file.Path;
import java.util.List;

/**
 * One finished run of a red team, as its folder has it.
 *
 * @param accuracy the final one; 0 if the model diverged
 * @param success that of a backdoor; NaN for other attacks, or if it says nothing of the defence
 * @param defenceMillis the defence's mean time per step; NaN unless the run made every update
 */
public record RedTeamResult(
    String attack, long seed, double accuracy, double success, double defenceMillis) {
  /** Reads all runs of a red team's folder. */
  public static List<RedTeamResult> read(Path folder) {
    return Comparison.rows(folder, Criterion.ACCURACY).stream()
        .flatMap(row -> row.trials().stream())
        .map(RedTeamResult::of)
        .toList();
  }

  private static RedTeamResult of(Trial trial) {
    double millis = trial.model().scores().getOrDefault(StoredRun.Result.DEFENCE_MS, Double.NaN);
    return new RedTeamResult(
        trial.key().attack(),
        trial.key().seed(),
        trial.last(),
        trial.detail().isEvidence() ? trial.detail().success() : Double.NaN,
        trial.skipped() == 0 ? millis : Double.NaN);
  }
}
