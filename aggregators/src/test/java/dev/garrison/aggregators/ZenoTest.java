package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.Comparator;
import org.junit.jupiter.api.Test;

class ZenoTest extends ServerAggregatorContract {
  /** Large enough to change the ranking of random rows. */
  private static final double RHO = 0.05;

  ZenoTest() {
    super("zeno", "n >= f + 1", cohort -> new Zeno(cohort, SERVER, TRUSTED, RHO), 0x3fc073cc);
  }

  static double score(double[] row, double rho) {
    double[] zero = new double[row.length];
    return lossAfter(zero) - lossAfter(row) - rho * Rows.squaredDistance(row, zero);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return Rows.mean(
        Arrays.stream(rows)
            .sorted(Comparator.comparingDouble(row -> -score(row, RHO)))
            .limit(rows.length - f)
            .toArray(double[][]::new));
  }

  @Test
  void ranksByTheExactLossAndThePenalty() {
    // The losses (1 − u/8)²/2 are 2, 1/8, 0, 8 and 9/32. To first order, 40 would be best.
    float[][] rows = {{-8}, {4}, {8}, {40}, {2}};
    Proposals proposals = Proposals.of(rows);
    float[] out = new float[1];
    new Zeno(new Cohort(5, 3), SERVER, TRUSTED, 0).aggregate(proposals, out);
    assertArrayEquals(new float[] {6}, out);
    assertArrayEquals(new int[] {0, 3, 4}, proposals.excludedWorkers());
    // The penalties 0.16, 0.64 and 0.04 put 2 before 8.
    assertArrayEquals(
        new float[] {3}, new Zeno(new Cohort(5, 3), SERVER, TRUSTED, 0.01).aggregate(rows));
  }

  @Test
  void aLossThatIsNotFiniteRanksLast() {
    for (float hostile : new float[] {Float.NaN, Float.NEGATIVE_INFINITY}) {
      TrustedGradient fragile =
          new TrustedGradient() {
            @Override
            public void compute(long step, float[] out) {
              TRUSTED.compute(step, out);
            }

            @Override
            public float loss(float[] at) {
              return at[0] < 0 ? hostile : TRUSTED.loss(at);
            }
          };
      Zeno rule = new Zeno(new Cohort(3, 2), SERVER, fragile, 0);
      assertArrayEquals(new float[] {-1}, rule.aggregate(new float[][] {{9}, {-1}, {9}}));
    }
  }

  @Test
  void aContextWithoutARateOrALossIsRefusedByName() {
    RuleContext whole = RuleContext.of(2, 1).withParameters(SERVER).withTrustedGradient(TRUSTED);
    assertRefused(whole.withParameters(out -> Arrays.fill(out, 1)), "overrides rate");
    assertRefused(whole.withTrustedGradient(Rows::trusted), "overrides gradient");
  }

  private static void assertRefused(RuleContext context, String remedy) {
    Aggregator rule = Rules.of("zeno", context);
    String message =
        assertThrows(UserException.class, () -> rule.aggregate(new float[2][1])).getMessage();
    assertTrue(message.endsWith(remedy), message);
  }
}
