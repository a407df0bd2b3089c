package dev.garrison.aggregators.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.kernels.DoubleRows;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopEigenTest {
  private static final int N = 70;

  /** The promised 1e-9, and a little for rounding. */
  private static final double TOLERANCE = 1.01e-9;

  /** Returns a random unit vector that is orthogonal to some orthonormal ones. */
  private static double[] orthogonalTo(SplittableRandom random, double[]... others) {
    double[] x = random.doubles(N, -1, 1).toArray();
    for (int pass = 0; pass < 2; pass++) {
      for (double[] other : others) {
        DoubleRows.add(-DoubleRows.dot(other, x), other, x, 0);
      }
    }
    DoubleRows.scale(1 / Math.sqrt(DoubleRows.dot(x, x)), x, 0);
    return x;
  }

  /** Returns a matrix of these eigenvalues, whose first eigenvector is orthogonal to the start. */
  private static double[][] hiding(IntToDoubleFunction values) {
    SplittableRandom random = new SplittableRandom(1);
    double[][] vectors = new double[N][];
    double[][] matrix = new double[N][N];
    for (int k = 0; k < N; k++) {
      vectors[k] =
          k == 0
              ? orthogonalTo(random, TopEigen.start(N))
              : orthogonalTo(random, Arrays.copyOf(vectors, k));
      for (int i = 0; i < N; i++) {
        DoubleRows.add(values.applyAsDouble(k) * vectors[k][i], vectors[k], matrix[i], 0);
      }
    }
    return matrix;
  }

  private static void assertTop(double expected, double[][] matrix) {
    TopEigen top =
        new TopEigen(Arrays.stream(matrix).map(double[]::clone).toArray(double[][]::new));
    double tolerance = TOLERANCE * Math.abs(expected);
    assertEquals(expected, top.value(), tolerance);
    double[] vector = top.vector();
    assertEquals(1, DoubleRows.dot(vector, vector), TOLERANCE);
    for (int i = 0; i < matrix.length; i++) {
      assertEquals(top.value() * vector[i], DoubleRows.dot(matrix[i], vector), tolerance);
    }
  }

  @Test
  void solvesSmallCases() {
    assertTop(3, new double[][] {{2, 1}, {1, 2}});
    assertTop(1, new double[][] {{-9, 0}, {0, 1}});
    assertTop(-5, new double[][] {{-5}});
    assertTop(0, new double[3][3]);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 1e-12, 3e-9, 1e-6, 0.01, 1, 1e6})
  void findsAnEigenvectorThatIsOrthogonalToItsStart(double lead) {
    double top = 1 + lead;
    assertTop(top, hiding(k -> k == 0 ? top : k == 1 ? 1 : 0));
    assertTop(top, hiding(k -> k == 0 ? top : k == 1 ? 1 : 0.5));
    assertTop(top, hiding(k -> k == 0 ? top : 1.0 / k));
    assertTop(top, hiding(k -> k == 0 ? top : 1 - k * 1e-8));
    assertTop(top, hiding(k -> k == 0 ? top : 1));
    assertTop(top, hiding(k -> k == 0 ? top : 0));
  }

  @ParameterizedTest
  @ValueSource(doubles = {1e-250, 1e-100, 1e100, 1e250})
  void solvesAtAnyScale(double scale) {
    assertTop(scale, hiding(k -> scale / (k + 1)));
  }

  @ParameterizedTest
  @ValueSource(doubles = {-1e-11, 1e-11})
  void theFactorizationTellsTheSignOfTheLeastEigenvalue(double least) {
    assertEquals(least > 0, DoubleRows.factorize(hiding(k -> k == 0 ? least : 1.0 / k)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void theFilterFindsRowsThatVaryMostAcrossItsStart(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    double[] equal = new double[N];
    Arrays.fill(equal, 1 / Math.sqrt(N));
    double[] decoy = TopEigen.start(N);
    DoubleRows.add(-DoubleRows.dot(equal, decoy), equal, decoy, 0);
    DoubleRows.scale(1 / Math.sqrt(DoubleRows.dot(decoy, decoy)), decoy, 0);
    double[] hidden = orthogonalTo(random, equal, decoy);
    DoubleRows.scale(1.1, hidden, 0);
    RowGeometry geometry = new RowGeometry();
    // Distances in double keep the direction hidden, which a float's rounding would reveal
    geometry.measure(
        Row.ofEach(new float[N][0]),
        (i, j) ->
            StrictMath.pow(decoy[i] - decoy[j], 2) + StrictMath.pow(hidden[i] - hidden[j], 2));
    assertArrayEquals(
        new CovarianceFilter(geometry).weights(N / 3.0),
        CovarianceFilter.ofInnerProducts(geometry).weights(N / 3.0),
        TOLERANCE);
  }
}
