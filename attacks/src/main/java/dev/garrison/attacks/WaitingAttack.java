package dev.garrison.attacks;

/**
 * An attack without a target that chooses its own steps. A run knows it by this type, since naming
 * its class would make a sweep repeat all its runs after an edit to it.
 */
public interface WaitingAttack {
  /** Returns whether it attacks at a step, which is counted from 0. */
  boolean actsAt(long step);
}
