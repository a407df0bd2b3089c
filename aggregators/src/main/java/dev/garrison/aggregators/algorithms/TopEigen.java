package dev.garrison.aggregators.algorithms;

import dev.garrison.aggregators.kernels.DoubleRows;
import java.util.SplittableRandom;

/**
 * The greatest eigenvalue of a symmetric matrix A and its eigenvector, by Lanczos iteration.
 *
 * <p>Iteration alone misses an eigenvector that is orthogonal to its start, and an attacker knows
 * the start. So a converged value θ is returned only with one of three proofs that no eigenvalue
 * exceeds σ = (1 + 1e-9)·θ, up to rounding. Without a proof, the iteration goes on.
 *
 * <ol>
 *   <li>In the Lanczos basis, A consists of a tridiagonal block T, an unexplored block C, and one
 *       coupling between them. The Frobenius norm of C follows from that of A, and C ⪯ ‖C‖·I. So it
 *       suffices that T stays below σ when a row with the entry ‖C‖ is appended.
 *   <li>σ·I − A has a Cholesky factorization. This serves flat spectra, where ‖C‖ stays large.
 *   <li>The basis spans the whole space, so T has all eigenvalues of A.
 * </ol>
 *
 * <p>The same input gives the same bits. Cost: n² multiplications for each of a few dozen
 * iterations, and n³/6 for the second proof. The worst matrix takes about 4·n³. Not thread-safe.
 */
public final class TopEigen {
  private static final double TOLERANCE = 1e-9;

  /** A new direction of this length, relative to ‖A‖, is nothing but rounding. */
  private static final double MIN_COUPLING = 1e-13;

  /** Is added to ‖C‖², relative to ‖A‖², to cover the rounding of its subtractions. */
  private static final double NORM_MARGIN = 1e-10;

  /** A factorization takes about as long as n divided by this many iterations. */
  private static final int ROWS_PER_ITERATION = 12;

  private final double[][] matrix;
  private final int n;
  private final double[][] basis;
  private int size;
  private double value;
  private double[] vector;

  /**
   * Solves the problem.
   *
   * @param matrix symmetric and finite; it is overwritten
   */
  public TopEigen(double[][] matrix) {
    this.matrix = matrix;
    n = matrix.length;
    basis = new double[n][];
    vector = start(n);
    double norm = normalizeMatrix();
    if (norm > 0) {
      iterate();
      value *= norm;
    }
  }

  /** Returns the greatest eigenvalue. */
  public double value() {
    return value;
  }

  /** Returns its unit eigenvector, whose residual is at most 1e-9 of the eigenvalue. */
  public double[] vector() {
    return vector.clone();
  }

  /** Returns the first vector of the basis. Only the speed depends on it. */
  static double[] start(int n) {
    SplittableRandom random = new SplittableRandom(0);
    double[] start = new double[n];
    for (int i = 0; i < n; i++) {
      start[i] = (double) random.nextLong();
    }
    return normalize(start);
  }

  /** Scales the matrix to a Frobenius norm of 1, and returns the norm that it had. */
  private double normalizeMatrix() {
    double factor = 1;
    double norm = frobeniusNorm();
    if (norm < 0x1p-400 || norm > 0x1p400) {
      // The squares may have left the range of a double
      factor = norm < 1 ? 0x1p600 : 0x1p-600;
      scaleMatrix(factor);
      norm = frobeniusNorm();
    }
    if (norm > 0) {
      scaleMatrix(1 / norm);
    }
    return norm / factor;
  }

  private double frobeniusNorm() {
    double sum = 0;
    for (double[] row : matrix) {
      sum += DoubleRows.dot(row, row);
    }
    return Math.sqrt(sum);
  }

  private void scaleMatrix(double factor) {
    for (double[] row : matrix) {
      DoubleRows.scale(factor, row, 0);
    }
  }

  private void iterate() {
    Tridiagonal explored = new Tridiagonal(n);
    double unexploredSquares = 1 + NORM_MARGIN;
    int nextFactorization = 0;
    double[] direction = vector;
    while (true) {
      basis[size++] = direction;
      double[] next = DoubleRows.combine(direction, matrix);
      double entry = DoubleRows.dot(direction, next);
      orthogonalize(next);
      double length = Math.sqrt(DoubleRows.dot(next, next));
      double coupling = length < MIN_COUPLING ? 0 : length;
      explored.append(entry, coupling);
      unexploredSquares -= entry * entry + 2 * coupling * coupling;

      value = explored.topValue();
      double[] coordinates = explored.topVector(value);
      boolean proven = size == n;
      if (!proven && coupling * coordinates[size - 1] <= TOLERANCE * value) {
        double bound = (1 + TOLERANCE) * value;
        double unexplored = Math.sqrt(unexploredSquares);
        proven = explored.staysBelow(bound, unexplored);
        boolean isNearProof = unexplored < 1.5 * bound && size < n / ROWS_PER_ITERATION;
        if (!proven && !isNearProof && size >= nextFactorization) {
          proven = isBelow(bound);
          // Space the attempts out, so that an attacker can force only a few
          nextFactorization = 2 * size + n / ROWS_PER_ITERATION;
        }
      }
      if (proven) {
        vector = DoubleRows.combine(coordinates, basis);
        return;
      }
      direction = normalize(coupling > 0 ? next : unexploredDirection());
    }
  }

  /** Removes the parts along the basis. The second pass removes the rounding of the first. */
  private void orthogonalize(double[] x) {
    for (int pass = 0; pass < 2; pass++) {
      for (int k = size - 1; k >= 0; k--) {
        DoubleRows.add(-DoubleRows.dot(basis[k], x), basis[k], x, 0);
      }
    }
  }

  /** Returns what the basis leaves of the axis that it covers least, at least 1/√n in length. */
  private double[] unexploredDirection() {
    double[] covered = new double[n];
    for (int k = 0; k < size; k++) {
      for (int i = 0; i < n; i++) {
        covered[i] += basis[k][i] * basis[k][i];
      }
    }
    int axis = 0;
    for (int i = 1; i < n; i++) {
      axis = covered[i] < covered[axis] ? i : axis;
    }
    double[] direction = new double[n];
    direction[axis] = 1;
    orthogonalize(direction);
    return direction;
  }

  /** Returns whether all eigenvalues are below a bound. */
  private boolean isBelow(double bound) {
    double[][] shifted = new double[n][];
    for (int i = 0; i < n; i++) {
      shifted[i] = matrix[i].clone();
      DoubleRows.scale(-1, shifted[i], i);
      shifted[i][i] += bound;
    }
    return DoubleRows.factorize(shifted);
  }

  private static double[] normalize(double[] x) {
    DoubleRows.scale(1 / Math.sqrt(DoubleRows.dot(x, x)), x, 0);
    return x;
  }
}
