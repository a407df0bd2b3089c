package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import java.util.Arrays;

/** Leaves out the rows that are one after the other farthest from the mean of those left. */
final class Scissor {
  private Scissor() {}

  /**
   * Cuts.
   *
   * @param weights of the node's own model, which always stays, and of each message; not modified
   * @param cuts how many messages go
   * @return share of each message in the weighted mean of what is left
   */
  static double[] cut(Neighbourhood seen, double[] weights, int cuts) {
    PairwiseDistances distances = new PairwiseDistances();
    if (cuts > 0) {
      distances.reuse(seen.sharedDistances());
      distances.compute(seen.rows());
    }
    double[] left = weights.clone();
    boolean[] gone = new boolean[left.length];
    for (int cut = 0; cut < cuts; cut++) {
      int farthest = farthest(distances, left, gone);
      gone[farthest] = true;
      left[farthest] = 0;
    }
    double total = Arrays.stream(left).sum();
    return Arrays.stream(left, 1, left.length).map(weight -> weight / total).toArray();
  }

  /** Squared distance from the mean is Σ p_k D²_jk less the same number for every row j. */
  private static int farthest(PairwiseDistances distances, double[] left, boolean[] gone) {
    int farthest = -1;
    double most = Double.NEGATIVE_INFINITY;
    for (int j = 1; j < left.length; j++) {
      double distance = 0;
      for (int k = 0; k < left.length; k++) {
        distance += left[k] == 0 || k == j ? 0 : left[k] * distances.squared(j, k);
      }
      if (!gone[j] && distance > most) {
        most = distance;
        farthest = j;
      }
    }
    return farthest;
  }
}
