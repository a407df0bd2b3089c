package dev.garrison.attacks;

import dev.garrison.core.Batch;

/**
 * A local attack that wants certain examples taken for one class. A run reports the share for which
 * it gets its way as {@code attack-success}. These methods change nothing in the attack.
 */
public interface TargetedAttack extends LocalAttack {
  /** The class that the model should answer. */
  int target();

  /** Whether examples of this true class count toward the success; never those of the target. */
  boolean aimsAt(int label);

  /** Adds the whole trigger, if there is one, to the inputs of a test example. */
  default void stamp(Batch batch, int slot) {}

  /** Whether an attacker that takes part in this step, counted from 0, attacks. */
  default boolean actsAt(long step) {
    return true;
  }
}
