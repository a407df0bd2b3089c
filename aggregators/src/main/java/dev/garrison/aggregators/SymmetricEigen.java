package dev.garrison.aggregators;

/**
 * Eigenvalues and eigenvectors of a symmetric matrix.
 *
 * @deprecated use {@link dev.garrison.aggregators.algorithms.SymmetricEigen}
 */
@Deprecated
public final class SymmetricEigen {
  private final dev.garrison.aggregators.algorithms.SymmetricEigen delegate;

  /** Decomposes the matrix. */
  public SymmetricEigen(double[][] matrix) {
    delegate = new dev.garrison.aggregators.algorithms.SymmetricEigen(matrix);
  }

  /** Eigenvalue number {@code k}. */
  public double value(int k) {
    return delegate.value(k);
  }

  /** The unit eigenvector of eigenvalue {@code k}. */
  public double[] vector(int k) {
    return delegate.vector(k);
  }

  /** The index of the greatest eigenvalue. */
  public int greatest() {
    return delegate.greatest();
  }
}
