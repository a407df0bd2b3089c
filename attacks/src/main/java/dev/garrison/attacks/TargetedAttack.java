package dev.garrison.attacks;

/**
 * A local attack that wants certain examples taken for one class. A run reports the share for which
 * it gets its way as {@code attack-success}. These methods change nothing in the attack.
 */
public interface TargetedAttack extends LocalAttack, AttackTarget {}
