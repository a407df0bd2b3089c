package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Winsorize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialDistancesTest {
  private static float[][] random(int n, int d) {
    SplittableRandom random = new SplittableRandom(n);
    float[][] rows = new float[n][d];
    for (float[] row : rows) {
      for (int c = 0; c < d; c++) {
        row[c] = c % 7 == 0 ? random.nextInt(2) : (float) random.nextGaussian();
      }
    }
    return rows;
  }

  @ParameterizedTest
  @CsvSource({"11,2,0", "11,2,2", "11,1,3", "11,4,2", "5,4,2", "2,1,0", "33,5,0", "33,5,5"})
  void hasTheBitsOfPairwiseDistances(int n, int copies, int f) {
    int d = ColumnBlocks.COLUMNS + 75;
    float[][] rows = random(n, d);
    float[][] tried = random(3, d);
    float[] changing = new float[d];
    Arrays.fill(rows, 1, 1 + copies, changing);
    TrialDistances distances = new TrialDistances();
    assertTrue(distances.prepare(rows, changing, f, tried[0]));
    List<TrialDistances.Trial> trials = new ArrayList<>();
    distances.measure(
        2,
        (k, from, to) -> System.arraycopy(tried[k], from, changing, from, to - from),
        trials::add);
    distances.measure(
        1,
        (k, from, to) -> System.arraycopy(tried[2], from, changing, from, to - from),
        trials::add);
    for (int k = 0; k < tried.length; k++) {
      System.arraycopy(tried[k], 0, changing, 0, d);
      PairwiseDistances expected = new PairwiseDistances();
      expected.compute(new Winsorize(new Cohort(n, f)).apply(Proposals.of(rows)).rows());
      for (int i = 0; i < n; i++) {
        for (int j = 0; j < n; j++) {
          assertEquals(expected.squared(i, j), trials.get(k).squared(i, j));
        }
      }
    }
  }

  @Test
  void clampsAndProjectsToTheSameBitsWithoutVectors() {
    float[][] x = random(4, 300);
    float[][] out = new float[2][256];
    float[] scratch = new float[Kernels.SCRATCH];
    assertEquals(
        new ScalarKernels().clampAndProject(x[0], x[1], 3, x[2], x[3], 5, out[0], 256, scratch),
        Vectors.kernels().clampAndProject(x[0], x[1], 3, x[2], x[3], 5, out[1], 256, scratch));
    assertArrayEquals(out[0], out[1]);
  }
}
