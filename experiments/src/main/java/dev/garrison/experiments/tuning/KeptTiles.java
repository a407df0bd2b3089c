package dev.garrison.experiments.tuning;

/**
 * Decides which of {@link Winograd}'s transformed images one graph keeps for the gradient. The
 * others are transformed again. One thread, while the graph is built.
 */
final class KeptTiles {
  /** So many floats of a layer are always kept. */
  private static final long SMALL = 300_000;

  /** Floats of all larger layers together, for each gradient in progress. */
  private static final long BUDGET = 16 << 20;

  private long left;

  KeptTiles(boolean alsoLarge) {
    left = alsoLarge ? BUDGET : 0;
  }

  /** Whether a layer's floats are kept; they then count against the budget. */
  boolean tryKeep(long floats) {
    long cost = floats <= SMALL ? 0 : floats;
    if (cost > left) {
      return false;
    }
    left -= cost;
    return true;
  }
}
