package dev.garrison.compare.redteam;

import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.triggers.TriggerProbe;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.notes.AttackNotes;
import java.io.IOException;
import java.util.List;

/**
 * What is known of a trial's attack, beside the accuracy under it.
 *
 * @param success of a targeted attack; NaN for others, or if it could not be measured
 * @param baseline the same rate for the model that the same seed gives without an attack
 * @param remarks why the attack may have been weaker than its name suggests
 * @param chosen the attack with the trigger that the clean run chose; empty for other attacks
 * @param ceiling the greatest success that any f models could reach; NaN but for an ensemble
 */
record Detail(
    double success, double baseline, List<String> remarks, String chosen, double ceiling) {
  static final Detail NONE = new Detail(Double.NaN, Double.NaN, List.of());

  Detail(double success, double baseline, List<String> remarks) {
    this(success, baseline, remarks, "", Double.NaN);
  }

  /** Of a finished run. */
  static Detail of(StoredRun attacked, TriggerProbe.Result clean, String attack, String chosen)
      throws IOException {
    return new Detail(
        attacked.result().scores().getOrDefault(EvaluationLine.ATTACK_SUCCESS, Double.NaN),
        clean.baseline(attack),
        AttackNotes.read(attacked.folder()).remarks(),
        chosen,
        clean.ceilings().getOrDefault(attack, Double.NaN));
  }

  /** Whether a low success says something about the defence. */
  boolean isEvidence() {
    return !Double.isNaN(success)
        && remarks.stream().noneMatch(text -> text.startsWith(AttackNotes.DID_NOT_APPLY));
  }
}
