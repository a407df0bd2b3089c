package dev.garrison.aggregators;

/** How a rule finds the direction of greatest variance. The choices differ only by rounding. */
public enum EigenSolver {
  /** Finds only the top eigenvector if there are over 64 rows, and proves that it is the top. */
  AUTO,
  /** Always finds all eigenvectors, which takes seconds for a few hundred rows. */
  FULL;

  static final String HELP =
      "auto finds only the top eigenvector of over 64 proposals; full finds all, which is slow";

  private static final int MAX_FULL_ROWS = 64;

  /** Returns whether so many rows get a full decomposition. */
  boolean isFull(int rows) {
    return this == FULL || rows <= MAX_FULL_ROWS;
  }
}
