package dev.garrison.runner.trainers.parts;

import dev.garrison.core.Stateful;
import dev.garrison.runner.state.Checkpoint;
import java.util.Map;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Restores a colluding attack's memory under the trainers whose earlier checkpoints lack it. */
public final class AttackState {
  private static final Logger LOG = LogManager.getLogger();

  private AttackState() {}

  /**
   * Restores what a checkpoint holds under a name. If it holds nothing, the attack starts afresh.
   *
   * @param withChanges whether an attack that has changed since may start afresh too
   * @throws IllegalArgumentException if the state does not fit the attack
   */
  public static void restore(
      Stateful attack, Checkpoint checkpoint, String name, boolean withChanges) {
    Map<String, float[]> saved = checkpoint.arraysUnder(name);
    if (saved.isEmpty()) {
      return;
    }
    try {
      attack.restore(saved);
    } catch (IllegalArgumentException e) {
      if (!withChanges) {
        throw e;
      }
      LOG.info("{}: starts afresh, since it has changed ({})", name, e.getMessage());
    }
  }
}
