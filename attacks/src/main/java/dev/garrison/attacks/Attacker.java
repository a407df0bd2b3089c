package dev.garrison.attacks;

/**
 * A worker's place among those that run the same local attack.
 *
 * @param rank from 0, by increasing id
 * @param count of these workers; 0 if the attack is only checked or measured
 */
public record Attacker(int rank, int count) {}
