package dev.garrison.aggregators.redundancy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CyclicCodeTest {
  private static final BitSet NONE = new BitSet();

  /** W: worker i's row is the sum of W[i][k] times the gradient of batch k. */
  private static double[][] matrix(int workers, int colluding) {
    Copies copies = new Cyclic(colluding, false).copies(workers);
    double[][] matrix = new double[workers][workers];
    for (int i = 0; i < workers; i++) {
      int worker = i;
      copies.parts(i).forEach((batch, weight) -> matrix[worker][batch] = weight);
    }
    return matrix;
  }

  private static double[] times(double[][] matrix, double... vector) {
    return Arrays.stream(matrix).mapToDouble(row -> dot(row, vector)).toArray();
  }

  private static double dot(double[] a, double... b) {
    return IntStream.range(0, a.length).mapToDouble(i -> a[i] * b[i]).sum();
  }

  /** Worked out by hand for batches 1 to 5, and 1 to 7. */
  @Test
  void rowsAreThoseWorkedOutByHand() {
    assertArrayEquals(
        new double[] {2, 3, 4, 3.618034, 2.381966}, times(matrix(5, 1), 1, 2, 3, 4, 5), 1e-6);
    assertArrayEquals(
        new double[] {3, 4, 5, 5.246980, 4.554958, 3.445042, 2.753020},
        times(matrix(7, 2), 1, 2, 3, 4, 5, 6, 7),
        1e-6);
  }

  @Test
  void aWrongRowIsFoundAndLeftOut() {
    CyclicCode code = new CyclicCode(5, 1);
    double[] rows = times(matrix(5, 1), 1, 2, 3, 4, 5);
    rows[1] = -1000;
    BitSet wrong = code.wrong(new double[][] {rows}, NONE).orElseThrow();
    assertEquals(BitSet.valueOf(new long[] {0b10}), wrong);
    assertArrayEquals(new double[] {.361803, 0, .361803, .138197, .138197}, code.mix(wrong), 1e-6);
    assertEquals(3, dot(code.mix(wrong), rows), 1e-9);
  }

  @ParameterizedTest
  @CsvSource({"5,1", "7,2", "11,2", "15,3", "25,3", "45,2", "45,5"})
  @Tag("gate")
  void findsWhoeverIsWrongOrMissing(int workers, int colluding) {
    double[][] matrix = matrix(workers, colluding);
    CyclicCode code = new CyclicCode(workers, colluding);
    SplittableRandom random = new Seed(7L * workers + colluding).random();
    for (int round = 0; round < 100; round++) {
      int errors = random.nextInt(colluding + 1);
      int absent = random.nextInt(2 * (colluding - errors) + 1);
      int[] ids = shuffled(workers, random);
      BitSet missing = new BitSet();
      Arrays.stream(ids, 0, absent).forEach(missing::set);
      BitSet expected = (BitSet) missing.clone();
      double[][] products = new double[4][];
      double scale = Math.pow(10, random.nextInt(-3, 4));
      for (int p = 0; p < products.length; p++) {
        double[] gradients = random.doubles(workers, -1, 1).toArray();
        products[p] = times(matrix, gradients);
        for (int k = 0; k < absent; k++) {
          products[p][ids[k]] = Double.NaN;
        }
        for (int k = absent; k < absent + errors; k++) {
          products[p][ids[k]] += scale * random.nextDouble(0.5, 1);
          expected.set(ids[k]);
        }
      }
      assertEquals(Optional.of(expected), code.wrong(products, missing), "round " + round);
      assertMix(matrix, code.mix(expected), expected);
    }
  }

  /** The mix has no part of the wrong rows, and every batch has a share of 1/n in it. */
  private static void assertMix(double[][] matrix, double[] mix, BitSet wrong) {
    int workers = matrix.length;
    for (int batch = 0; batch < workers; batch++) {
      double share = 0;
      for (int i = 0; i < workers; i++) {
        share += mix[i] * matrix[i][batch];
      }
      assertEquals(1.0 / workers, share, 1e-9);
    }
    wrong.stream().forEach(i -> assertEquals(0, mix[i]));
  }

  /** The shortest such mix, from a dense solver that knows nothing of waves. */
  @ParameterizedTest
  @CsvSource({"7,2", "11,2", "15,3"})
  void mixesAsADenseSolverDoes(int workers, int colluding) {
    double[][] matrix = matrix(workers, colluding);
    CyclicCode code = new CyclicCode(workers, colluding);
    SplittableRandom random = new Seed(workers).random();
    for (int round = 0; round < 20; round++) {
      BitSet wrong = new BitSet();
      Arrays.stream(shuffled(workers, random), 0, colluding).forEach(wrong::set);
      int[] right = IntStream.range(0, workers).filter(i -> !wrong.get(i)).toArray();
      double[] mix = code.mix(wrong);
      double[] ofRight = Arrays.stream(right).mapToDouble(i -> mix[i]).toArray();
      // Any other mix that gives the mean too differs by what W maps to 0, and is longer
      double[][] some = Arrays.stream(right).mapToObj(i -> matrix[i]).toArray(double[][]::new);
      double[] dense = DenseSolver.shortest(some, 1.0 / workers);
      assertArrayEquals(dense, ofRight, 1e-6);
    }
  }

  @Test
  void moreWrongRowsThanThatFitNothing() {
    SplittableRandom random = new Seed(3).random();
    double[][] matrix = matrix(11, 2);
    CyclicCode code = new CyclicCode(11, 2);
    for (int round = 0; round < 200; round++) {
      double[][] products = new double[4][];
      int[] ids = shuffled(11, random);
      for (int p = 0; p < products.length; p++) {
        products[p] = times(matrix, random.doubles(11, -1, 1).toArray());
        for (int k = 0; k < 3; k++) {
          products[p][ids[k]] = random.nextDouble(-2, 2);
        }
      }
      assertEquals(Optional.empty(), code.wrong(products, NONE));
    }
    BitSet five = new BitSet();
    five.set(0, 5);
    assertTrue(code.wrong(new double[1][11], five).isEmpty());
  }

  private static int[] shuffled(int count, SplittableRandom random) {
    int[] ids = IntStream.range(0, count).toArray();
    for (int i = count - 1; i > 0; i--) {
      int j = random.nextInt(i + 1);
      int kept = ids[i];
      ids[i] = ids[j];
      ids[j] = kept;
    }
    return ids;
  }
}
