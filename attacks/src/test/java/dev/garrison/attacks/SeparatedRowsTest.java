package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeparatedRowsTest {
  private static final int D = 10_000;

  private static float[] filled(int d, float value) {
    float[] row = new float[d];
    Arrays.fill(row, value);
    return row;
  }

  private static float[][] separated(SeparatedRows rows, Proposals honest, int b, float centre) {
    float[][] forged = new float[b][honest.dimension()];
    Arrays.fill(forged[0], centre);
    rows.prepare(honest, b);
    rows.separate(0.5, Row.ofEach(forged));
    return forged;
  }

  /** With μ = 0 and σ = 1, the unit is 100, or the centre's own distance if that is more. */
  @ParameterizedTest
  @CsvSource({"2, 0.3, 100", "5, 0.3, 100", "5, 4, 400"})
  void keepsTheMeanAndSetsTheDistanceOfEveryPair(int b, float centre, double unit) {
    Proposals honest = Proposals.of(filled(D, -1), filled(D, 1));
    float[][] forged = separated(new SeparatedRows(), honest, b, centre);
    // Floats round
    assertArrayEquals(filled(D, centre), Rules.of("average", b, 0).aggregate(forged), 1e-5f);
    for (int i = 0; i < b; i++) {
      for (int j = 0; j < i; j++) {
        double distance = Math.sqrt(Vectors.squaredDistance(forged[i], forged[j]));
        // The norm of 10,000 draws varies by 0.6%
        assertEquals(1, distance / (0.5 * Math.sqrt(2) * unit), 0.03);
      }
    }
  }

  @Test
  void movesNoCoordinateOnWhichHonestRowsAgree() {
    Proposals honest = Proposals.of(new float[] {7, 0}, new float[] {7, 2});
    float[][] forged = separated(new SeparatedRows(), honest, 5, 3);
    assertTrue(Arrays.stream(forged).allMatch(row -> row[0] == 3));
    assertEquals(5, Arrays.stream(forged).map(row -> row[1]).distinct().count());
  }

  @Test
  void separatesRowsBesideASingleHonestOne() {
    float[][] forged = separated(new SeparatedRows(), Proposals.of(new float[] {1}), 3, 2);
    assertEquals(3, Arrays.stream(forged).map(row -> row[0]).distinct().count());
  }

  @Test
  void doesNotDependOnEarlierSteps() {
    Proposals honest = Proposals.of(filled(9, -1), filled(9, 1));
    SeparatedRows used = new SeparatedRows();
    separated(used, Proposals.of(filled(4, -1), filled(4, 1)), 3, 2);
    separated(used, honest, 6, 2);
    assertArrayEquals(separated(new SeparatedRows(), honest, 3, 2), separated(used, honest, 3, 2));
  }
}
