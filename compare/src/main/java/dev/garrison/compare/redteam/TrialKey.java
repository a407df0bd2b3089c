package dev.garrison.compare.redteam;

/**
 * Identifies a run of a red team.
 *
 * @param attack as given to {@code --attack}, or {@code none} for the clean run
 * @param seed the run's seed
 */
record TrialKey(String attack, long seed) {
  /** The key in a form for users. */
  @Override
  public String toString() {
    return attack + ", seed " + seed;
  }
}
