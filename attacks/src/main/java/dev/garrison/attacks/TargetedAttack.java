package dev.garrison.attacks;

import dev.garrison.core.Batch;

/**
 * A local attack that wants certain examples taken for one class. A run reports the share for which
 * it gets its way as {@code attack-success}. These methods change nothing in the attack.
 */
public interface TargetedAttack extends LocalAttack, AttackTarget {
  @Override
  int target();

  @Override
  boolean aimsAt(int label);

  @Override
  default void stamp(Batch batch, int slot) {}

  @Override
  default boolean actsAt(long step) {
    return true;
  }
}
