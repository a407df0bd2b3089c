package dev.garrison.aggregators;

import com.google.common.base.Splitter;
import com.google.common.primitives.Floats;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Rows for tests: drawn from a seed, copied, measured in double. */
final class Rows {
  /** Seeds of random rows that tests aggregate. */
  private static final int[] SEEDS = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 31, 32};

  private Rows() {}

  /** Rows around a common centre; coordinates are bell-shaped with deviation 0.58. */
  static float[][] random(long seed, int n, int d) {
    SplittableRandom random = new SplittableRandom(seed);
    float[] centre = new float[d];
    for (int c = 0; c < d; c++) {
      centre[c] = (float) (2 * random.nextDouble() - 1);
    }
    float[][] rows = new float[n][d];
    for (float[] row : rows) {
      for (int c = 0; c < d; c++) {
        double sum = 0;
        for (int k = 0; k < 4; k++) {
          sum += random.nextDouble();
        }
        row[c] = centre[c] + (float) (sum - 2);
      }
    }
    return rows;
  }

  /**
   * A server's own gradient that points somewhat the way of the random rows of {@link #SEEDS},
   * about a quarter as long.
   */
  static void trusted(long step, float[] out) {
    Arrays.fill(out, 0);
    for (int seed : SEEDS) {
      float[] row = random(seed, 1, out.length)[0];
      for (int c = 0; c < out.length; c++) {
        out[c] += row[c] / SEEDS.length;
      }
    }
  }

  static float[][] copy(float[][] rows) {
    return Arrays.stream(rows).map(float[]::clone).toArray(float[][]::new);
  }

  static float[] filled(int d, float value) {
    float[] row = new float[d];
    Arrays.fill(row, value);
    return row;
  }

  static double[][] wide(float[][] rows) {
    double[][] wide = new double[rows.length][rows[0].length];
    for (int i = 0; i < rows.length; i++) {
      for (int c = 0; c < rows[i].length; c++) {
        wide[i][c] = rows[i][c];
      }
    }
    return wide;
  }

  /** Values of all rows at a coordinate, increasing. */
  static double[] sortedColumn(double[][] rows, int c) {
    return Arrays.stream(rows).mapToDouble(row -> row[c]).sorted().toArray();
  }

  static double[] mean(double[][] rows) {
    double[] mean = new double[rows[0].length];
    for (double[] row : rows) {
      for (int c = 0; c < mean.length; c++) {
        mean[c] += row[c] / rows.length;
      }
    }
    return mean;
  }

  static double squaredDistance(double[] a, double[] b) {
    double sum = 0;
    for (int c = 0; c < a.length; c++) {
      sum += (a[c] - b[c]) * (a[c] - b[c]);
    }
    return sum;
  }

  static double median(double[] sorted) {
    int n = sorted.length;
    return (sorted[(n - 1) / 2] + sorted[n / 2]) / 2;
  }

  /** Mean of the m values nearest the centre, the lesser first of equally near ones. */
  static double meanNearest(double[] sorted, double centre, int m) {
    return Arrays.stream(sorted)
        .boxed()
        .sorted((a, b) -> {
          int byDistance = Double.compare(Math.abs(a - centre), Math.abs(b - centre));
          return byDistance != 0 ? byDistance : Double.compare(a, b);
        })
        .limit(m)
        .mapToDouble(Double::doubleValue)
        .average()
        .orElseThrow();
  }

  /** Rows between semicolons, their values between spaces. */
  static float[][] parse(String text) {
    return Splitter.on("; ")
        .splitToStream(text)
        .map(
            row -> Floats.toArray(Splitter.on(' ').splitToStream(row).map(Float::valueOf).toList()))
        .toArray(float[][]::new);
  }

  static double norm(double[] row) {
    return Math.sqrt(squaredDistance(row, new double[row.length]));
  }

  static double cosine(double[] a, double[] b) {
    return IntStream.range(0, a.length).mapToDouble(c -> a[c] * b[c]).sum() / (norm(a) * norm(b));
  }

  static double[] weighted(double[][] rows, double[] weights) {
    double total = Arrays.stream(weights).sum();
    return IntStream.range(0, rows[0].length)
        .mapToDouble(c ->
            total == 0
                ? 0
                : IntStream.range(0, rows.length).mapToDouble(i -> weights[i] * rows[i][c]).sum()
                    / total)
        .toArray();
  }

  static double[] clipped(double[] row, double limit) {
    double factor = Math.min(1, limit / norm(row));
    return Arrays.stream(row).map(x -> x * factor).toArray();
  }

  /** Returns the same proposals with copies of their rows in a space. */
  static Proposals in(RowSpace space, Proposals proposals) {
    Row[] rows = new Row[proposals.count()];
    for (int i = 0; i < rows.length; i++) {
      rows[i] = space.take(proposals.dimension());
      proposals.handle(i).copyTo(rows[i]);
    }
    return proposals.withHandles(rows);
  }
}
