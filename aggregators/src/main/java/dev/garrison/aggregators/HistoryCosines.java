package dev.garrison.aggregators;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Cosines between all workers' histories, of which few change at a step. The inner products of the
 * others are kept. A product has the same bits whenever it is computed, so a checkpoint needs none.
 * One thread.
 */
final class HistoryCosines {
  private final ReferenceProducts products = new ReferenceProducts();
  private final Map<Integer, Integer> positions = new LinkedHashMap<>();

  /** The lower triangle of the inner products, by position. */
  private final List<double[]> table = new ArrayList<>();

  /** Forgets all products. */
  void clear() {
    positions.clear();
    table.clear();
  }

  /**
   * Measures the histories that are new or have changed.
   *
   * @param histories by worker, with all those of earlier calls
   */
  void update(Map<Integer, float[]> histories, int[] changed) {
    Set<Integer> stale = new HashSet<>(Ints.asList(changed));
    for (int worker : histories.keySet()) {
      if (positions.putIfAbsent(worker, table.size()) == null) {
        table.add(new double[table.size() + 1]);
        stale.add(worker);
      }
    }
    float[][] rows = positions.keySet().stream().map(histories::get).toArray(float[][]::new);
    for (int worker : stale) {
      int i = position(worker);
      products.compute(rows, rows[i]);
      for (int j = 0; j < rows.length; j++) {
        table.get(Math.max(i, j))[Math.min(i, j)] = products.product(j);
      }
    }
  }

  int position(int worker) {
    return positions.get(worker);
  }

  /** By position; 0 if either history is zero. */
  double cosine(int i, int j) {
    double lengths = Math.sqrt(table.get(i)[i]) * Math.sqrt(table.get(j)[j]);
    return lengths == 0 ? 0 : table.get(Math.max(i, j))[Math.min(i, j)] / lengths;
  }
}
