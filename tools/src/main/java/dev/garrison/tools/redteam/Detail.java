package dev.garrison.tools.redteam;

import dev.garrison.runner.internal.AttackNotes;
import dev.garrison.runner.records.EvaluationLine;
import dev.garrison.tools.sweep.store.StoredRun;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * What is known of a trial's attack, beside the accuracy under it.
 *
 * @param success of a targeted attack; NaN for others, or if it could not be measured
 * @param baseline the same rate for the model that the same seed gives without an attack
 * @param remarks why the attack may have been weaker than its name suggests
 */
record Detail(double success, double baseline, List<String> remarks) {
  static final Detail NONE = new Detail(Double.NaN, Double.NaN, List.of());

  /** Of a finished run, and for a targeted attack its clean counterpart. */
  static Detail of(StoredRun attacked, Optional<StoredRun> clean) throws IOException {
    return new Detail(
        successOf(attacked),
        clean.map(Detail::successOf).orElse(Double.NaN),
        AttackNotes.read(attacked.folder()).remarks());
  }

  private static double successOf(StoredRun run) {
    return run.result().scores().getOrDefault(EvaluationLine.ATTACK_SUCCESS, Double.NaN);
  }

  /** Whether a low success says something about the defence. */
  boolean isEvidence() {
    return !Double.isNaN(success)
        && remarks.stream().noneMatch(text -> text.startsWith(AttackNotes.DID_NOT_APPLY));
  }
}
