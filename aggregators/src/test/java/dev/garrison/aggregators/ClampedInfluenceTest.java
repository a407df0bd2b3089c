package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClampedInfluenceTest {
  private static double[] influence(float[][] rows) {
    Cohort cohort = new Cohort(rows.length, 1);
    // The clipping changes no row here, but the weights have to pass through it
    Aggregator chain =
        new Pipeline(
            List.of(new Clipping(1e9), new Winsorize(cohort)),
            new Average(cohort, Weights.equal()));
    Proposals proposals = Proposals.of(rows);
    chain.aggregate(proposals, new float[rows[0].length]);
    return Arrays.stream(proposals.influence(chain).orElseThrow())
        .map(share -> rows.length * share * proposals.keptShare(chain))
        .toArray();
  }

  @Test
  void rowsThatAreClampedAwayHaveNoInfluence() {
    assertArrayEquals(new double[3], influence(new float[][] {{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}));
  }

  @Test
  void aLossThatAllRowsShareStillCounts() {
    // Exact but for rounding
    assertArrayEquals(
        new double[] {0.36, 0.36, 0.36},
        influence(new float[][] {{3, 4, 0, 0}, {3, 0, 4, 0}, {3, 0, 0, 4}}),
        1e-12);
  }

  @Test
  void aLongRowCountsLikeAUsualOneAndAReversedRowNotAtAll() {
    // Exact but for rounding
    assertArrayEquals(
        new double[] {1, 1, 1, 1, 0},
        influence(new float[][] {{3, 4}, {3, 4}, {3, 4}, {300, 400}, {-3, -4}}),
        1e-12);
  }
}
