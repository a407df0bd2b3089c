package dev.garrison.aggregators.algorithms;

import com.google.common.primitives.Ints;
import java.util.stream.IntStream;

/**
 * Agglomerative clustering with average linkage: the two clusters with the least mean distance
 * between their points are merged, of equally near pairs the first, until two are left. Clusters
 * are in the order of their first points. Cost: n³. One thread.
 */
public final class AverageLinkage {
  private AverageLinkage() {}

  /**
   * The points of the larger of two clusters, increasing; of equal ones, of that with point 0.
   *
   * @param distances n×n, at least one point, symmetric, 0 on the diagonal, not modified
   */
  public static int[] larger(double[][] distances) {
    int n = distances.length;
    // Sums of distances between clusters; a cluster is known by its first point
    double[][] sums = new double[n][];
    int[] size = new int[n];
    int[] cluster = new int[n];
    for (int i = 0; i < n; i++) {
      sums[i] = distances[i].clone();
      size[i] = 1;
      cluster[i] = i;
    }
    for (int left = n; left > 2; left--) {
      int[] pair = nearest(sums, size);
      int into = pair[0];
      int from = pair[1];
      for (int k = 0; k < n; k++) {
        sums[into][k] += sums[from][k];
        sums[k][into] = sums[into][k];
        cluster[k] = cluster[k] == from ? into : cluster[k];
      }
      size[into] += size[from];
      size[from] = 0;
    }
    int best = Ints.indexOf(size, Ints.max(size));
    return IntStream.range(0, n).filter(i -> cluster[i] == best).toArray();
  }

  private static int[] nearest(double[][] sums, int[] size) {
    int[] pair = {-1, -1};
    double least = Double.POSITIVE_INFINITY;
    for (int i = 0; i < size.length; i++) {
      for (int j = i + 1; j < size.length && size[i] > 0; j++) {
        double mean = sums[i][j] / ((double) size[i] * size[j]);
        if (size[j] > 0 && (pair[0] < 0 || mean < least)) {
          least = mean;
          pair[0] = i;
          pair[1] = j;
        }
      }
    }
    return pair;
  }
}
