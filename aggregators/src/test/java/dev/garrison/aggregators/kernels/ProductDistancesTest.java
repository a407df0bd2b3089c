package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Nnm;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProductDistancesTest {
  private static final int N = 35;
  private static final int D = Segments.LENGTH;
  private final SplittableRandom random = new SplittableRandom(20261229);

  private float[][] rows(int n, int d, double centre, double spread) {
    float[][] rows = new float[n][d];
    for (float[] row : rows) {
      for (int c = 0; c < d; c++) {
        row[c] = (float) (centre + spread * random.nextGaussian());
      }
    }
    return rows;
  }

  private static PairwiseDistances measured(float[][] rows) {
    PairwiseDistances distances = new PairwiseDistances();
    distances.compute(rows);
    return distances;
  }

  private static double[] table(PairwiseDistances distances) {
    int n = distances.count();
    double[] all = new double[n * n];
    Arrays.setAll(all, k -> distances.squared(k / n, k % n));
    return all;
  }

  /**
   * At a centre of √7 spreads, about half of the pairs are close enough to be measured directly.
   */
  @ParameterizedTest
  @CsvSource({
    "0, 1",
    "2.646, 1",
    "1, 1e-7",
    "1, 0",
    "0, 0",
    "1e6, 1",
    "1e19, 1e13",
    "0, 3e17",
    "0, 1e37",
    "0, 1e-16"
  })
  @Tag("gate")
  void hugeTinyAndNearlyEqualRowsKeepTheirDistances(double centre, double spread) {
    float[][] rows = rows(N, D, centre, spread);
    System.arraycopy(rows(8, D, 0, 1), 0, rows, 10, 8);
    PairwiseDistances distances = measured(rows);
    float[] scratch = Segments.scratch();
    for (int i = 0; i < N; i++) {
      for (int j = 0; j < i; j++) {
        float[] a = rows[i];
        float[] b = rows[j];
        double exact = 0;
        for (int c = 0; c < D; c++) {
          double off = (double) a[c] - b[c];
          exact += off * off;
        }
        // Random roundings stay far below the bound of 2⁻¹²
        assertEquals(exact, distances.squared(i, j), 0x1p-17 * exact);
        double norms =
            (double) FusedSums.product(a, a, 0, D, scratch)
                + FusedSums.product(b, b, 0, D, scratch);
        float alone = ProductDistances.measure(a, b, norms, 0, D, scratch);
        if (Float.isFinite(alone)) {
          assertEquals(alone, distances.squared(i, j), "no other row changes a bit");
        }
      }
    }
  }

  @Test
  void roundingsInOneDirectionStayWithinTheBound() {
    float[][] rows = new float[N][D];
    for (int i = 0; i < N; i++) {
      // Each product is just under half a unit in the last place of its lane's sum
      Arrays.fill(rows[i], i % 2 == 0 ? 0x1.fp-13f : -0x1.fp-13f);
      Arrays.fill(rows[i], 0, FusedSums.LANES, i % 2 == 0 ? 1 : 1.75f);
    }
    double exact = FusedSums.LANES * 0.75 * 0.75 + (D - FusedSums.LANES) * 0x1.fp-12 * 0x1.fp-12;
    assertEquals(exact, measured(rows).squared(0, 1), 0x1p-12 * exact);
  }

  @Test
  void changedAndReusedRowsHaveTheBitsOfAFreshCall() {
    float[][] rows = rows(N, 4096 + 700, 2.646, 1);
    PairwiseDistances kept = new PairwiseDistances();
    Object occasion = new Object();
    for (int value = 0; value < 2; value++) {
      rows[3][4100] = value;
      kept.compute(rows, occasion, rows[3], 4100, 4101);
      assertArrayEquals(table(measured(rows)), table(kept));
    }
    for (int n : new int[] {5, N - 1}) {
      float[][] some = Arrays.copyOf(rows, n);
      some[1] = rows(1, rows[0].length, 0, 1)[0];
      PairwiseDistances reusing = new PairwiseDistances();
      reusing.reuse(Optional.of(kept));
      reusing.compute(some);
      assertArrayEquals(table(measured(some)), table(reusing));
    }
  }

  @ParameterizedTest
  @ValueSource(floats = {1, Float.NaN, Float.MAX_VALUE})
  void manyRowsAreMixedAlikeInOnePassAndInTwo(float odd) {
    float[][] rows = rows(66, 600, 0, 1);
    rows[5][9] = odd;
    rows[6][9] = odd;
    float[] apart = new float[600];
    Rules.of("median", 66, 12)
        .aggregate(new Nnm(new Cohort(66, 12)).apply(Proposals.of(rows)), apart);
    assertArrayEquals(apart, Rules.of("nnm median", 66, 12).aggregate(rows));
  }

  @Test
  void anEmulatedMultiplyAddRoundsOnce() {
    // The product lies halfway between two floats, and only the tiny term decides
    float half = 1 + 0x1p-12f;
    for (float tiny : new float[] {0x1p-80f, -0x1p-80f, 0, Float.POSITIVE_INFINITY, Float.NaN}) {
      assertEquals(Math.fma(half, half, tiny), FusedSums.emulated(half, half, tiny));
    }
    for (int k = 0; k < 20_000; k++) {
      float a = Float.intBitsToFloat(random.nextInt() << random.nextInt(16));
      float b = Float.intBitsToFloat(random.nextInt() << random.nextInt(16));
      float c = Float.intBitsToFloat(random.nextInt());
      assertEquals(Math.fma(a, b, c), FusedSums.emulated(a, b, c));
    }
  }

  @Test
  void smallGroupsReuseWhatWasMeasuredForThem() {
    float[][] rows = rows(N, D, 0, 1);
    float[][] group = Arrays.copyOf(rows, 5);
    double[] fresh = table(measured(group));
    PairwiseDistances all = new PairwiseDistances();
    all.computeForGroups(rows, group.length);
    // A change that breaks the promise shows whether the rows are read
    rows[0][0] += 100;
    PairwiseDistances reusing = new PairwiseDistances();
    reusing.reuse(Optional.of(all));
    reusing.compute(group);
    assertArrayEquals(fresh, table(reusing));
  }
}
