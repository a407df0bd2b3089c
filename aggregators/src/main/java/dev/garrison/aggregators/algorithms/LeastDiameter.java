package dev.garrison.aggregators.algorithms;

import java.util.Arrays;

/**
 * Finds the m of n points of least diameter, exactly.
 *
 * <p>Points further apart than t are in conflict; m points of diameter t or less exist if and only
 * if n − m points or fewer meet all conflicts. That is decided by branch and bound on the point
 * with the most conflicts: it is left out, or all it conflicts with are. The least t is found among
 * the distances by halving, the first set in lexicographic order by asking the same for each point
 * in turn.
 *
 * <p>Cost: O(n² log n), and up to 1.47^(n − m)·n² for each of O(n + log n) decisions. One thread.
 */
public final class LeastDiameter {
  /** Greater root of x³ = x² + 1: one point left out, or three or more. */
  private static final double GROWTH = 1.47;

  private final double[][] distances;
  private final Runnable check;
  private final int n;
  private double limit;

  /**
   * @param distances n×n, symmetric, not NaN, +∞ allowed; squares do as well
   * @param check called at every decision; what it throws ends the search
   */
  public LeastDiameter(double[][] distances, Runnable check) {
    this.check = check;
    this.distances = distances;
    this.n = distances.length;
  }

  /**
   * The m points, increasing; of equally good sets the first in lexicographic order.
   *
   * @param m 1 … n
   */
  public int[] choose(int m) {
    int removable = n - m;
    double[] candidates = candidates();
    int low = 0;
    int high = candidates.length - 1;
    boolean[] alive = new boolean[n];
    while (low < high) {
      int middle = (low + high) >>> 1;
      limit = candidates[middle];
      Arrays.fill(alive, true);
      if (solvable(alive, removable)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    limit = candidates[low];
    return first(m);
  }

  /** Operations for m of n points whose conflicts are as hard to meet as they can be. */
  public static double mostOperations(int n, int m) {
    return StrictMath.pow(GROWTH, n - m) * n * n * (n + StrictMath.log(n));
  }

  /** Takes each point, in order, that some solution with those taken before it has. */
  private int[] first(int m) {
    boolean[] alive = new boolean[n];
    Arrays.fill(alive, true);
    int[] chosen = new int[m];
    int count = 0;
    int removable = n - m;
    for (int i = 0; i < n && count < m; i++) {
      if (!alive[i]) {
        continue;
      }
      boolean[] rest = alive.clone();
      int left = removable - removeConflicts(rest, i);
      if (left >= 0 && solvable(rest.clone(), left)) {
        chosen[count++] = i;
        alive = rest;
        removable = left;
      } else {
        alive[i] = false;
        removable--;
      }
    }
    return chosen;
  }

  /** Whether removing {@code budget} points or fewer leaves no conflict. Overwrites alive. */
  private boolean solvable(boolean[] alive, int budget) {
    check.run();
    int remaining = budget;
    while (true) {
      int worst = -1;
      int most = 0;
      int conflicts = 0;
      for (int i = 0; i < n; i++) {
        int degree = alive[i] ? degree(alive, i) : 0;
        conflicts += degree;
        if (degree > most) {
          most = degree;
          worst = i;
        }
      }
      if (most == 0) {
        return true;
      }
      // Each conflict was counted at both its ends; no point meets more than the worst does
      if ((long) remaining * most < conflicts / 2) {
        return false;
      }
      boolean[] without = alive.clone();
      if (most <= remaining && solvable(without, remaining - removeConflicts(without, worst))) {
        return true;
      }
      alive[worst] = false;
      remaining--;
    }
  }

  private int removeConflicts(boolean[] alive, int kept) {
    int removed = 0;
    for (int j = 0; j < n; j++) {
      if (alive[j] && conflict(kept, j)) {
        alive[j] = false;
        removed++;
      }
    }
    return removed;
  }

  private int degree(boolean[] alive, int i) {
    int degree = 0;
    for (int j = 0; j < n; j++) {
      if (alive[j] && conflict(i, j)) {
        degree++;
      }
    }
    return degree;
  }

  private boolean conflict(int i, int j) {
    return i != j && distances[i][j] > limit;
  }

  /** Every diameter there may be, increasing; 0 is that of one point. */
  private double[] candidates() {
    double[] all = new double[n * (n - 1) / 2 + 1];
    int count = 1;
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < i; j++) {
        all[count++] = distances[i][j];
      }
    }
    Arrays.sort(all);
    return all;
  }
}
