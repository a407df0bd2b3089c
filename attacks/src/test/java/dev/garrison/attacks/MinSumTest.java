package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MinSumTest extends ColludingAttackContract {
  @Override
  String spec() {
    return "min-sum";
  }

  @Test
  void goesToTheEdgeOfTheGreatestHonestSum() {
    // Mean 1, deviation 1; the sum of either is 4, that of 0 is 0 + 4
    assertEquals(0, forgeOne(1, new float[] {0}, new float[] {2})[0]);
    // 0, 0, 3: mean 1, deviation √2, sums 9, 9, 18; 6 + 3·2γ² = 18 at γ = √2
    float[] forged = forgeOne(1, new float[] {0}, new float[] {0}, new float[] {3});
    assertEquals(-1, forged[0], 1e-6, "a rounding of numbers up to 4");
  }

  @Test
  void theSumIsThatOfTheMostDistantHonestRow() {
    for (long seed = 0; seed < 10; seed++) {
      float[][] honest = Defences.honest(seed, 9, 30);
      double most =
          Arrays.stream(honest)
              .mapToDouble(row -> sum(Defences.wide(row), honest))
              .max()
              .orElseThrow();
      float[] forged = forgeOne(2, honest);
      // The sums are of 9 distances, each of 30 squares in float
      assertEquals(most, sum(Defences.wide(forged), honest), 1e-5 * most, "seed " + seed);
      assertTrue(forged[0] < Defences.mean(honest)[0], "below the mean, seed " + seed);
    }
  }

  @Test
  void isTheMeanOfEqualRowsAndOfOne() {
    float[] row = {1.5f, -2};
    assertArrayEquals(row, forgeOne(1, row));
    assertArrayEquals(row, forgeOne(2, row, row.clone(), row.clone()));
  }

  private static double sum(double[] from, float[][] honest) {
    return Arrays.stream(honest)
        .mapToDouble(row -> Math.pow(Defences.distance(row, from), 2))
        .sum();
  }

  @Test
  void bothAttacksTakeThePapersOtherDirections() {
    // μ = (3, -4, 0), and both rows are 5 from it: the sum allows a move of 5, the diameter one of
    // √75
    float[][] honest = {{3, -4, 5}, {3, -4, -5}};
    Map.of("min-sum", 5f, "min-max", (float) Math.sqrt(75))
        .forEach((name, move) -> {
          float each = move / (float) Math.sqrt(2);
          assertArrayEquals(
              new float[] {3 - .6f * move, -4 + .8f * move, 0},
              Views.forged(AttackPlugins.create(name + ",direction:unit"), honest),
              1e-5f);
          assertArrayEquals(
              new float[] {3 - each, -4 + each, 0},
              Views.forged(AttackPlugins.create(name + ",direction:sign"), honest),
              1e-5f);
        });
  }
}
