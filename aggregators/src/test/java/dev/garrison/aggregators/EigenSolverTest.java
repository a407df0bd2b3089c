package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.algorithms.CovarianceFilter;
import dev.garrison.aggregators.algorithms.RowGeometry;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules on cohorts that are too large for a full decomposition. */
class EigenSolverTest {
  private static final int N = 66;
  private static final int F = 12;

  /** Returns uniform rows, of which the first F are hostile. */
  private static float[][] hostile(String attack, int d) {
    SplittableRandom random = new SplittableRandom(attack.hashCode());
    float[][] rows = new float[N][d];
    for (int i = 0; i < N; i++) {
      for (int c = 0; c < d; c++) {
        float honest = (float) (2 * random.nextDouble() - 1);
        rows[i][c] =
            i >= F
                ? honest
                : switch (attack) {
                  case "shifted" -> honest + 1;
                  case "equal" -> 0.7f;
                  case "noise" -> 30 * honest;
                  case "scales" -> Math.scalb(honest, 11 * i);
                  case "huge" -> Float.MAX_VALUE;
                  case "nan" -> i % 2 == 0 ? Float.NaN : honest + 5;
                  default -> throw new IllegalArgumentException(attack);
                };
      }
    }
    return rows;
  }

  private static float[] aggregate(String rule, float[][] rows) {
    return Rules.of(rule, rows.length, F).aggregate(rows);
  }

  @ParameterizedTest
  @CsvSource({
    "shifted, -1927875434",
    "equal, 2126949793",
    "noise, -794572976",
    "scales, -252308017",
    "huge, 188472968",
    "nan, 1935150194"
  })
  @Tag("gate")
  void agreesWithTheFullSolverOnHostileRows(String attack, int hashOfFullDnc) {
    int hash = 0;
    for (int d : new int[] {7, 90}) {
      float[][] rows = hostile(attack, d);
      // Short rows are measured in double, whereas the full solver has distances in float
      float tolerance = d == 7 ? 1e-5f : 1e-7f;
      assertArrayEquals(fullCaf(rows), aggregate("caf", rows), tolerance);
      hash = 31 * hash + Arrays.hashCode(aggregate("dnc", rows));
    }
    assertEquals(hashOfFullDnc, hash);
  }

  private static float[] fullCaf(float[][] rows) {
    MeasuredRows measured = new MeasuredRows(Caf.class, new Cohort(rows.length, F));
    CovarianceFilter filter =
        Caf.ofDistances(Proposals.of(rows), measured, new RowGeometry(), true);
    float[] out = new float[rows[0].length];
    measured.sum(filter.weights(measured.count() - 2 * measured.f()), Row.of(out));
    return out;
  }

  @ParameterizedTest
  @ValueSource(floats = {0, 1e-7f, 1e-4f})
  void cafKeepsItsBoundWithNearlyEqualEigenvalues(float gap) {
    for (int d : new int[] {27, 90}) {
      for (float length : new float[] {1, 1.5f, 1e3f, 1e30f}) {
        // The honest rows are ± the first 27 axes, so their mean is 0 and ρ is 1
        float[][] rows = new float[N][d];
        for (int i = 0; i < N - F; i++) {
          rows[i][i / 2] = i % 2 == 0 ? 1 : -1;
        }
        for (int i = 0; i < F; i++) {
          rows[N - 1 - i][d - 1 - i] = length * (1 + gap * i);
        }
        double bound =
            (1 + 3 * Math.sqrt(2.0 * N / (N - 2 * F))) * Math.sqrt(2.0 * F / (N - 2 * F));
        double error = Rows.norm(Rows.wide(new float[][] {aggregate("caf", rows)})[0]);
        assertTrue(error <= bound, "d " + d + ", length " + length + ": " + error);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 90})
  void cafReturnsTheRowThatAllHonestWorkersSend(int d) {
    float[][] rows = hostile("scales", d);
    Arrays.fill(rows, F, N, rows[F]);
    // The weighted sum rounds in float
    assertArrayEquals(rows[F], aggregate("caf", rows), 1e-5f);
    Arrays.fill(rows, rows[F]);
    assertArrayEquals(rows[F], aggregate("caf", rows), 1e-5f);
  }

  @Test
  void smallCohortsKeepTheBitsOfEarlierReleases() {
    // Release 0.5.0 gave this hash
    assertEquals(1421049024, Arrays.hashCode(aggregate("caf", Rows.random(1, 64, 20))));
  }
}
