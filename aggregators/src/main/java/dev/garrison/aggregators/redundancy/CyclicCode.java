package dev.garrison.aggregators.redundancy;

import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.aggregators.kernels.Ranks;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * DRACO's cyclic code, for an odd number n of workers, as a code of frequencies. What the workers
 * send, taken as a function of i = 0 … n − 1, is a sum of waves cos(2πmi/n) and sin(2πmi/n) with m
 * ≤ h = (n − 2s − 1)/2; its constant term is the mean of all batches. Higher frequencies come from
 * wrong rows alone, and tell which these are. Immutable, any thread.
 */
final class CyclicCode {
  /** Greatest share of the rows that rounding them to floats can leave in high frequencies. */
  private static final double ROUNDING = 1e-6;

  private final int workers;
  private final int colluding;
  private final int highest;

  /**
   * @param workers n, odd, more than 2s + 1
   * @param colluding s, at least 1
   */
  CyclicCode(int workers, int colluding) {
    this.workers = workers;
    this.colluding = colluding;
    this.highest = (workers - 2 * colluding - 1) / 2;
  }

  /**
   * Weights with which worker i sums up the gradients of the batches i, i + 1, …, i + 2s: the only
   * positive ones of sum 1 without high frequencies.
   */
  ImmutableDoubleArray weights() {
    double[] weights = new double[2 * colluding + 1];
    for (int a = 0; a < weights.length; a++) {
      double product = 1;
      for (int b = 0; b < weights.length; b++) {
        product *= a == b ? 1 : Math.abs(StrictMath.sin(Math.PI * (a - b) / workers));
      }
      weights[a] = 1 / product;
    }
    double sum = Arrays.stream(weights).sum();
    return ImmutableDoubleArray.copyOf(Arrays.stream(weights).map(weight -> weight / sum));
  }

  /**
   * Finds the workers that sent something wrong. Right for any t missing and e wrong rows with t +
   * 2e ≤ 2s.
   *
   * @param products for each of a few random vectors, its products with the workers' rows, length
   *     n; missing ones are not read
   * @param missing workers without a row
   * @return these and the missing ones; empty if there are too many
   */
  Optional<BitSet> wrong(double[][] products, BitSet missing) {
    int most = (2 * colluding - missing.cardinality()) / 2;
    if (missing.cardinality() > 2 * colluding) {
      return Optional.empty();
    }
    double[][][] high = highFrequencies(products, missing);
    for (int errors = 0; errors <= most; errors++) {
      BitSet suspects = (BitSet) missing.clone();
      if (errors > 0) {
        locate(high, errors, missing).forEach(suspects::set);
      }
      if (fits(products, suspects)) {
        return Optional.of(suspects);
      }
    }
    return Optional.empty();
  }

  /**
   * Weights of the rows whose sum is the mean of all batches.
   *
   * @param wrong workers that get none
   */
  double[] mix(BitSet wrong) {
    int[] right = right(wrong);
    double[] ofRight = waves(right).firstOnly();
    double[] weights = new double[workers];
    for (int k = 0; k < right.length; k++) {
      weights[right[k]] = ofRight[k];
    }
    return weights;
  }

  private int[] right(BitSet wrong) {
    return IntStream.range(0, workers).filter(worker -> !wrong.get(worker)).toArray();
  }

  /** The low frequencies at some workers, the constant first. */
  private OrthogonalColumns waves(int... at) {
    double[][] columns = new double[2 * highest + 1][at.length];
    for (int k = 0; k < at.length; k++) {
      columns[0][k] = 1;
      for (int m = 1; m <= highest; m++) {
        columns[2 * m - 1][k] = cos((long) m * at[k]);
        columns[2 * m][k] = sin((long) m * at[k]);
      }
    }
    return new OrthogonalColumns(columns);
  }

  private double cos(long turns) {
    return StrictMath.cos(2 * Math.PI * (turns % workers) / workers);
  }

  private double sin(long turns) {
    return StrictMath.sin(2 * Math.PI * (turns % workers) / workers);
  }

  /** Whether the rows are right without these. */
  private boolean fits(double[][] products, BitSet without) {
    int[] right = right(without);
    OrthogonalColumns waves = waves(right);
    double residual = 0;
    double all = 0;
    for (double[] product : products) {
      double[] some = Arrays.stream(right).mapToDouble(worker -> product[worker]).toArray();
      residual = StrictMath.hypot(residual, waves.residual(some));
      all = StrictMath.hypot(all, OrthogonalColumns.length(some));
    }
    return residual <= ROUNDING * all;
  }

  /**
   * For each vector the real and imaginary parts of the 2s high frequencies. Where t rows are
   * missing, t values less, in which these rows have no part.
   */
  private double[][][] highFrequencies(double[][] products, BitSet missing) {
    double[][][] all = new double[products.length][][];
    for (int p = 0; p < products.length; p++) {
      double[] real = new double[2 * colluding];
      double[] imaginary = new double[2 * colluding];
      for (int k = 0; k < real.length; k++) {
        for (int i = 0; i < workers; i++) {
          if (!missing.get(i)) {
            long turns = (long) (highest + 1 + k) * i;
            real[k] += products[p][i] * cos(turns);
            imaginary[k] -= products[p][i] * sin(turns);
          }
        }
      }
      int left = real.length;
      for (int i = missing.nextSetBit(0); i >= 0; i = missing.nextSetBit(i + 1)) {
        // Worker i has part in frequency m as e^(−2πi·im/n): a next value less that times this one
        left--;
        for (int k = 0; k < left; k++) {
          double next = real[k + 1] - (cos(i) * real[k] + sin(i) * imaginary[k]);
          imaginary[k] = imaginary[k + 1] - (cos(i) * imaginary[k] - sin(i) * real[k]);
          real[k] = next;
        }
      }
      all[p] = new double[][] {Arrays.copyOf(real, left), Arrays.copyOf(imaginary, left)};
    }
    return all;
  }

  /**
   * The workers that are the most likely to be wrong. With e of them, every high frequency is the
   * same sum of the e frequencies before it; the polynomial with that sum's weights is zero at the
   * places of the wrong workers.
   */
  private IntStream locate(double[][][] high, int errors, BitSet missing) {
    int each = high[0][0].length - errors;
    double[][] columns = new double[2 * errors][2 * each * high.length];
    double[] wanted = new double[2 * each * high.length];
    for (int p = 0; p < high.length; p++) {
      double[] real = high[p][0];
      double[] imaginary = high[p][1];
      for (int k = 0; k < each; k++) {
        int row = 2 * (p * each + k);
        wanted[row] = -real[k + errors];
        wanted[row + 1] = -imaginary[k + errors];
        for (int t = 1; t <= errors; t++) {
          double a = real[k + errors - t];
          double b = imaginary[k + errors - t];
          columns[2 * t - 2][row] = a;
          columns[2 * t - 2][row + 1] = b;
          columns[2 * t - 1][row] = -b;
          columns[2 * t - 1][row + 1] = a;
        }
      }
    }
    double[] weights = new OrthogonalColumns(columns).solve(wanted);
    int[] likeliestFirst = Ranks.ascending(workers, worker -> size(weights, worker));
    return IntStream.of(likeliestFirst).filter(worker -> !missing.get(worker)).limit(errors);
  }

  /** |1 + Σ λ_t z^t| at z = e^(2πi·worker/n). */
  private double size(double[] weights, int worker) {
    double real = 1;
    double imaginary = 0;
    for (int t = 1; 2 * t <= weights.length; t++) {
      double cos = cos((long) t * worker);
      double sin = sin((long) t * worker);
      real += weights[2 * t - 2] * cos - weights[2 * t - 1] * sin;
      imaginary += weights[2 * t - 2] * sin + weights[2 * t - 1] * cos;
    }
    return StrictMath.hypot(real, imaginary);
  }
}
