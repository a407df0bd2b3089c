package dev.garrison.attacks;

import dev.garrison.core.Batch;

/**
 * The aim of an attack that wants certain examples taken for one class. A run reports the share for
 * which it gets its way as {@code attack-success}. A {@link ColludingAttack} implements this
 * directly, and a local one through {@link TargetedAttack}. These methods change nothing in the
 * attack, and must not use a {@link KnownModel}.
 */
public interface AttackTarget {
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
