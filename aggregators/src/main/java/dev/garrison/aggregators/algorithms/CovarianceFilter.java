package dev.garrison.aggregators.algorithms;

import com.google.common.primitives.Doubles;
import java.util.Arrays;
import java.util.function.Function;

/** Weighs rows down along the direction in which they vary most. Not thread-safe. */
public final class CovarianceFilter {
  private final Function<double[], PrincipalAxis> axisOfWeights;
  private final int n;

  /**
   * Creates a filter that fully decomposes the n×n matrix of inner products in each round.
   *
   * @param geometry of the rows, measured; only read
   */
  public CovarianceFilter(RowGeometry geometry) {
    this(geometry.count(), weights -> PrincipalAxis.byDecomposition(geometry, weights));
  }

  private CovarianceFilter(int n, Function<double[], PrincipalAxis> axisOfWeights) {
    this.n = n;
    this.axisOfWeights = axisOfWeights;
  }

  /** Returns a filter that finds only the top eigenvector of that matrix. */
  public static CovarianceFilter ofInnerProducts(RowGeometry geometry) {
    int n = geometry.count();
    double[][] scratch = new double[n][n];
    return new CovarianceFilter(
        n, weights -> PrincipalAxis.byInnerProducts(geometry.matrix(), weights, scratch));
  }

  /** Returns a filter that finds the top eigenvector of the finite rows' d×d covariance matrix. */
  public static CovarianceFilter ofShortRows(float[][] rows) {
    double[][] wide = new double[rows.length][rows[0].length];
    for (int i = 0; i < rows.length; i++) {
      float[] row = rows[i];
      Arrays.setAll(wide[i], column -> row[column]);
    }
    return new CovarianceFilter(rows.length, weights -> PrincipalAxis.byCovariance(wide, weights));
  }

  /**
   * Weights, with sum 1, of the mean with the least top eigenvalue, of equal ones the first.
   *
   * @param least goes on while the rows' weights, 1 at first, sum to more than this
   */
  public double[] weights(double least) {
    double[] c = new double[n];
    Arrays.fill(c, 1);
    double[] best = null;
    double bestValue = Double.POSITIVE_INFINITY;
    double total = n;
    while (best == null || total > least) {
      double[] weights = new double[n];
      for (int i = 0; i < n; i++) {
        weights[i] = c[i] / total;
      }
      PrincipalAxis axis = axisOfWeights.apply(weights);
      if (axis.variance() < bestValue) {
        bestValue = axis.variance();
        best = weights;
      }
      double[] tau = new double[n];
      for (int i = 0; i < n; i++) {
        tau[i] = weights[i] > 0 ? axis.projections()[i] * axis.projections()[i] : 0;
      }
      double greatest = Doubles.max(tau);
      if (greatest == 0) {
        break;
      }
      total = 0;
      for (int i = 0; i < n; i++) {
        c[i] *= 1 - tau[i] / greatest;
        total += c[i];
      }
    }
    return best;
  }
}
