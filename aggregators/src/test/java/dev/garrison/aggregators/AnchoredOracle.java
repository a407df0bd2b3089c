package dev.garrison.aggregators;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** The formula of {@link Anchored} for finite rows, in double, slowly and obviously. */
final class AnchoredOracle {
  private final boolean clamp;
  private final boolean tempersRows;
  private final boolean tempersSums;
  private final Map<Integer, double[]> balances = new HashMap<>();

  AnchoredOracle(boolean clamp, boolean tempersRows, boolean tempersSums) {
    this.clamp = clamp;
    this.tempersRows = tempersRows;
    this.tempersSums = tempersSums;
  }

  double[] step(int[] workers, double[][] rows, int f) {
    int n = rows.length;
    int d = rows[0].length;
    double[] m = chain(rows, f, tempersRows);
    if (f == 0) {
      return m;
    }
    double[] distances = Arrays.stream(rows).mapToDouble(x -> SeenRows.distance(x, m)).toArray();
    double sigma = Arrays.stream(distances).sorted().toArray()[(n - 1) / 2];
    int[] near = IntStream.range(0, n).filter(i -> distances[i] <= 3 * sigma).toArray();
    double[][] present = new double[n][];
    Arrays.setAll(present, i -> balances.computeIfAbsent(workers[i], id -> new double[d]));
    for (int i : near) {
      for (int c = 0; c < d; c++) {
        present[i][c] += rows[i][c] - m[c];
      }
    }
    double[] tenth = Arrays.stream(chain(present, f, tempersSums)).map(x -> x / 10).toArray();
    double length = SeenRows.norm(tenth);
    double shortening = length <= 0.3 * sigma ? 1 : 0.3 * sigma / length;
    double[] result = m.clone();
    for (int c = 0; c < d; c++) {
      double correction = tenth[c] * shortening * n / balances.size();
      result[c] += correction;
      for (int i : near) {
        present[i][c] -= correction;
      }
    }
    return result;
  }

  private double[] chain(double[][] rows, int f, boolean tempered) {
    double[][] clamped = clamp ? new WinsorizeTest().oracle(rows, f, 0) : rows;
    return tempered && f > 0
        ? TemperedTest.oracle(clamped, f, true)
        : new CafTest().oracle(clamped, f);
  }
}
