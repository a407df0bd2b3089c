package dev.garrison.aggregators.space;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The distances between vectors, from a device's products in double.
 *
 * <p>Formula: D_ij = G_ii + G_jj − 2·G_ij. That cancels digits where two vectors are far closer to
 * each other than to zero. Such vectors are measured again, about one of them.
 */
final class DeviceDistances {
  /** A squared distance below this share of the squared norms may have too few digits left. */
  private static final double MIN_SHARE = 1e-8;

  private DeviceDistances() {}

  /** As {@link RowSpace#squaredDistances(Row[])}, for vectors that are different objects. */
  static <T> double[][] squared(Device<T> device, List<T> vectors) {
    return about(device, vectors, Optional.empty());
  }

  private static <T> double[][] about(Device<T> device, List<T> vectors, Optional<T> centre) {
    int n = vectors.size();
    double[][] products = device.products(vectors, centre);
    double[][] squared = new double[n][n];
    for (int i = 0; i < n; i++) {
      for (int j = 0; j <= i; j++) {
        double norms = products[i][i] + products[j][j];
        squared[i][j] =
            Double.isFinite(norms) ? Math.max(0, norms - 2 * products[i][j]) : Double.NaN;
        squared[j][i] = squared[i][j];
      }
    }
    boolean[] grouped = new boolean[n];
    for (int i = 0; i < n; i++) {
      List<Integer> close = new ArrayList<>(List.of(i));
      for (int j = i + 1; j < n && !grouped[i]; j++) {
        if (squared[i][j] < MIN_SHARE * (products[i][i] + products[j][j])) {
          close.add(j);
        }
      }
      if (close.size() > 1) {
        close.forEach(j -> grouped[j] = true);
        remeasure(device, vectors, close, squared);
      }
    }
    equalize(squared);
    return squared;
  }

  private static <T> void remeasure(
      Device<T> device, List<T> vectors, List<Integer> close, double[][] squared) {
    List<T> group = close.stream().map(vectors::get).toList();
    double[][] exact = about(device, group, Optional.of(group.getFirst()));
    for (int a = 0; a < exact.length; a++) {
      for (int b = 0; b < exact.length; b++) {
        squared[close.get(a)][close.get(b)] = exact[a][b];
      }
    }
  }

  /** Gives equal vectors equal distances to all others, so that rules break their ties by id. */
  private static void equalize(double[][] squared) {
    for (int i = 0; i < squared.length; i++) {
      int first = 0;
      while (first < i && squared[i][first] != 0) {
        first++;
      }
      for (int j = 0; first < i && j < squared.length; j++) {
        if (j != i) {
          squared[i][j] = squared[first][j];
          squared[j][i] = squared[first][j];
        }
      }
    }
  }
}
