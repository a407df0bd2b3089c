package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Cohort;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AntiCgeTest extends ColludingAttackContract {
  @Override
  String spec() {
    return "anti-cge";
  }

  private static float[] forge(int f, float[]... honest) {
    float[][] forged = new float[2][honest[0].length];
    Cohort cohort = new Cohort(honest.length + 2, f);
    ((ColludingAttack) AttackPlugins.create("anti-cge,factor:0.5"))
        .forge(view(cohort, honest), forged);
    assertArrayEquals(forged[0], forged[1]);
    return forged[0];
  }

  @ParameterizedTest
  @CsvSource({"0, -8", "1, -8", "2, -4", "3, -2", "4, -1", "6, -1"})
  void isAsLongAsTheLeastNormThatIsCut(int f, float forged) {
    // Norms 2, 4, 8, 16; the mean points up
    float[][] honest = {{16}, {2}, {4}, {-8}};
    assertEquals(forged, forge(f, honest)[0]);
  }

  @Test
  void pointsAgainstTheMean() {
    // Mean (3, 4) of norm 5; norms 10 and 0, the first is cut; half of it
    assertArrayEquals(new float[] {-3, -4}, forge(1, new float[] {6, 8}, new float[2]), 1e-6f);
  }

  @Test
  void staysAmongTheRowsOfLeastNorm() {
    for (long seed = 0; seed < 20; seed++) {
      int b = 3;
      float[][] honest = Defences.honest(seed, 8, 50);
      float[] forged = forgeOne(b, honest);
      double[] origin = new double[50];
      double norm = Defences.distance(forged, origin);
      double[] norms =
          Arrays.stream(honest)
              .mapToDouble(row -> Defences.distance(row, origin))
              .sorted()
              .toArray();
      // The rule keeps 8 of 11: all forged rows and five honest ones
      assertTrue(Arrays.stream(norms).filter(x -> x < norm).count() <= 5, "seed " + seed);
      // Norms are summed in float, 50 squares
      assertEquals(0.99 * norms[5], norm, 1e-5 * norm, "seed " + seed);
    }
  }

  @Test
  void isZeroWhereTheMeanIs() {
    assertArrayEquals(new float[] {0, 0}, forge(1, new float[] {1, 2}, new float[] {-1, -2}));
  }

  @Test
  void honestRowsWithoutANormAreNotCounted() {
    float nan = Float.NaN;
    assertArrayEquals(new float[] {nan}, forge(1, new float[] {nan}, new float[] {4}));
  }

  @Test
  void refusesToBeLongerThanWhatIsCut() {
    AttackPlugins.assertRefused(
        "anti-cge,factor:1.1",
        "anti-cge: argument factor (double in [0, 1], default 0.99): got \"1.1\"");
  }
}
