package dev.garrison.aggregators;

import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The weight of each row in a rule's result, up to a common factor. It is computed only when asked
 * for, which must be before the rule's next call.
 */
@FunctionalInterface
interface Influence {
  /** One weight for each row, none negative. */
  double[] weights();

  /** Returns the share of all weight that clamping has left, which the common factor hides. */
  default double keptShare() {
    return 1;
  }

  /** Returns the influence of the rows before a stage, given how that stage maps weights back. */
  default Influence through(UnaryOperator<double[]> back) {
    return new Influence() {
      @Override
      public double[] weights() {
        return back.apply(Influence.this.weights());
      }

      @Override
      public double keptShare() {
        return Influence.this.keptShare();
      }
    };
  }

  /** The weights of n rows, of which only those with these numbers count. */
  static double[] ofSome(int n, int[] numbers, double[] weights) {
    double[] all = new double[n];
    for (int k = 0; k < numbers.length; k++) {
      all[numbers[k]] = weights[k];
    }
    return all;
  }

  /** The weights of a plain mean of n rows. */
  static double[] equal(int n) {
    double[] weights = new double[n];
    Arrays.fill(weights, 1);
    return weights;
  }

  /**
   * Divides the weight of each group's mean among its rows. Rows that are one vector share equally.
   */
  static double[] throughMeans(Row[] rows, int[][] groups, double[] ofGroups) {
    Map<Row, Integer> first = new HashMap<>();
    int[] copies = new int[rows.length];
    for (int i = 0; i < rows.length; i++) {
      first.putIfAbsent(rows[i], i);
      copies[first.get(rows[i])]++;
    }
    double[] sums = new double[rows.length];
    for (int g = 0; g < groups.length; g++) {
      for (int member : groups[g]) {
        sums[first.get(rows[member])] += ofGroups[g] / groups[g].length;
      }
    }
    return Arrays.stream(rows).mapToInt(first::get).mapToDouble(i -> sums[i] / copies[i]).toArray();
  }
}
