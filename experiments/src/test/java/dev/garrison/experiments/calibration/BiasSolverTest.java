package dev.garrison.experiments.calibration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Doubles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BiasSolverTest {
  private static int[] labels(int[] counts) {
    return IntStream.range(0, counts.length)
        .flatMap(k -> IntStream.range(0, counts[k]).map(row -> k))
        .toArray();
  }

  private static BiasSolver.Solution solve(List<float[]> odds, int... counts) {
    double[] weights = new double[counts.length];
    Arrays.fill(weights, 1);
    return new BiasSolver(odds, labels(counts), weights, counts).solve();
  }

  @ParameterizedTest
  @CsvSource({"0, 0, true", "1, 0.04, true", "5, 1, true", "15, 4.2, false", "100, 2.3, false"})
  void aClassFallsToItsShareOnlyIfItHasEnoughRows(int rows, double fall, boolean bounded) {
    BiasSolver.Solution fit =
        solve(Collections.nCopies(1000 + rows, new float[] {1, 1}), 1000, rows);
    // The share asks for log(1000 / rows), and the penalty takes a little of that
    assertEquals(fall, fit.shift()[0] - fit.shift()[1], 0.02);
    assertEquals(bounded ? List.of(1) : List.of(), fit.bounded());
  }

  @Test
  void namesAClassThatHasTooManyRowsToBeSparedAndLosesItsRecall() {
    int[] counts = {1000, 15};
    List<float[]> odds = new ArrayList<>(Collections.nCopies(1005, new float[] {1, 0.5f}));
    odds.addAll(Collections.nCopies(8, new float[] {0.5f, 1}));
    odds.addAll(Collections.nCopies(2, new float[] {1e-4f, 1}));
    BiasSolver solver = new BiasSolver(odds, labels(counts), new double[] {1, 1}, counts);

    assertEquals(List.of(), solver.solve().bounded());
    assertEquals(Optional.of(new RecallCost(1, 15, 10, 2)), solver.greatestCost());
    assertEquals(Optional.empty(), RecallCost.greatest(odds, labels(counts), new double[] {3, 3}));
  }

  @Test
  void theFitKeepsItsBoundAndNoShiftWithinItIsBetter() {
    int[] sizes = {0, 1, 2, 4, 8, 60};
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      int[] counts = random.ints(2 + seed % 4, 0, sizes.length).map(k -> sizes[k]).toArray();
      int[] labels = labels(counts);
      List<float[]> odds = randomOdds(labels, counts.length, random);
      double[] shift = solve(odds, counts).shift();
      for (int k = 0; k < counts.length; k++) {
        // Rounding
        assertTrue(
            Doubles.max(shift) - shift[k] <= counts[k] * counts[k] / 25.0 + 1e-12, "seed " + seed);
      }
      for (int trial = 0; trial < 20; trial++) {
        double[] other =
            IntStream.of(counts)
                .mapToDouble(n -> -random.nextDouble() * Math.min(4, n * n / 25.0))
                .toArray();
        // The solver stops at steps of 1e-4
        assertTrue(loss(odds, labels, shift) <= loss(odds, labels, other) + 1e-3, "seed " + seed);
      }
    }
  }

  /** Imitates a model that knows something, and favours some classes far too much. */
  private static List<float[]> randomOdds(int[] labels, int classes, Random random) {
    double[] favour = random.doubles(classes, -4, 4).toArray();
    List<float[]> odds = new ArrayList<>();
    for (int label : labels) {
      float[] row = new float[classes];
      for (int k = 0; k < classes; k++) {
        row[k] = (float) Math.exp(favour[k] + 3 * random.nextDouble() + (k == label ? 2 : 0));
      }
      odds.add(row);
    }
    return odds;
  }

  private static double loss(List<float[]> odds, int[] labels, double[] shift) {
    double loss = Arrays.stream(shift).map(amount -> 0.05 * amount * amount).sum();
    for (int i = 0; i < labels.length; i++) {
      float[] row = odds.get(i);
      double[] shifted =
          IntStream.range(0, row.length).mapToDouble(k -> row[k] * Math.exp(shift[k])).toArray();
      loss -= Math.log(shifted[labels[i]] / Arrays.stream(shifted).sum());
    }
    return loss;
  }
}
