package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InfluenceTest {
  /** The rules round to floats, and the values are near 1. */
  private static final double ROUNDING = 1e-5;

  private static double[] influence(Aggregator rule, float[]... rows) {
    Proposals proposals = Proposals.of(rows);
    rule.aggregate(proposals);
    return proposals.influence(rule).orElseThrow();
  }

  private static float[][] column(float... values) {
    return IntStream.range(0, values.length)
        .mapToObj(i -> new float[] {values[i]})
        .toArray(float[][]::new);
  }

  private static float[][] drawn(long seed, int n, int d) {
    SplittableRandom random = new SplittableRandom(seed);
    float[][] rows = new float[n][d];
    for (float[] row : rows) {
      for (int c = 0; c < d; c++) {
        row[c] = (float) random.nextGaussian();
      }
    }
    return rows;
  }

  /** The result, and the sum of the rows by their influence, at one column. */
  private static double[] resultAndSum(
      Proposals proposals, Aggregator rule, float[] result, int column) {
    double[] shares = proposals.influence(rule).orElseThrow();
    return new double[] {
      result[column],
      IntStream.range(0, shares.length)
          .filter(i -> shares[i] != 0)
          .mapToDouble(i -> shares[i] * proposals.row(i)[column])
          .sum()
    };
  }

  private static void assertExplains(Aggregator rule, int n, boolean hostile) {
    for (int seed = 0; seed < 12; seed++) {
      float[][] rows = drawn(seed, n - seed % 2, 1);
      if (hostile && seed % 3 == 0) {
        rows[1][0] = seed < 6 ? Float.NaN : Float.NEGATIVE_INFINITY;
      }
      Proposals proposals = Proposals.of(rows);
      double[] both = resultAndSum(proposals, rule, rule.aggregate(proposals), 0);
      assertEquals(both[0], both[1], ROUNDING, "seed " + seed);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "average-nan",
        "aksel",
        "bulyan",
        "bulyan,variant:multi-krum",
        "caf",
        "cge",
        "dnc",
        "gas",
        "geometric-median",
        "krum",
        "multi-krum",
        "mda",
        "rfa",
        "smea",
        "median",
        "trimmed-mean",
        "phocas",
        "mean-around-median",
        "nnm median",
        "nnm trimmed-mean",
        "nnm caf",
        "nnm phocas",
        "reputation nnm median"
      })
  void theWeightsReproduceTheResultBesideNonFiniteRows(String spec) {
    assertExplains(Rules.of(spec, 12, 2), 12, true);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"average", "median-of-means", "bucketing median", "bucketing nnm trimmed-mean"})
  void theWeightsOfMeansReproduceTheResult(String spec) {
    assertExplains(Rules.of(spec, 12, 2), 12, false);
  }

  @Test
  void theWorkersOwnWeightsCount() {
    Cohort cohort = new Cohort(7, 1);
    Weights weights = Weights.of(1, 2, 3, 4, 2, 4, 1);
    assertExplains(new Median(cohort, weights), 7, true);
    assertExplains(new TrimmedMean(cohort, weights, OptionalDouble.empty()), 7, true);
    assertExplains(new Average(cohort, weights), 7, false);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "clipped-average",
        "clustering",
        "flame",
        "signguard",
        "foolsgold",
        "centered-clipping,tau:1,iterations:1",
        "arc nnm caf",
        "clipping,threshold:2 average",
        "server-momentum cge"
      })
  void theWeightsOfScalingRulesReproduceTheDirection(String spec) {
    Aggregator rule = Rules.of(spec, 9, 2);
    Proposals proposals = Proposals.of(drawn(1, 9, 6));
    float[] result = rule.aggregate(proposals);
    double[] first = resultAndSum(proposals, rule, result, 0);
    for (int c = 1; c < result.length; c++) {
      double[] other = resultAndSum(proposals, rule, result, c);
      assertEquals(first[0] / first[1] * other[1], other[0], ROUNDING);
    }
  }

  @Test
  void mixingHidesTheFarthestRowFromTheRule() {
    assertArrayEquals(
        new double[] {1.0 / 3, 1.0 / 3, 0, 1.0 / 3},
        influence(Rules.of("nnm trimmed-mean", 4, 1), column(1, 2, 9, 3)),
        ROUNDING);
  }

  @Test
  void equalValuesShareTheirWeight() {
    assertArrayEquals(
        new double[] {0.5, 0, 0.5}, influence(Rules.of("median", 3, 1), column(0f, 7, -0f)));
    assertArrayEquals(new double[] {0.5, 0.5}, influence(Rules.of("median", 2, 0), column(4, 4)));
  }

  @Test
  void aRuleWithoutWeightsReportsNone() {
    Aggregator rule = Rules.of("nnm majority-vote", 3, 1);
    Proposals proposals = Proposals.of(column(1, 2, 3));
    rule.aggregate(proposals);
    assertTrue(proposals.influence(rule).isEmpty());
    assertThrows(IllegalArgumentException.class, () -> proposals.noteInfluence(1, 2));
    assertThrows(IllegalArgumentException.class, () -> proposals.noteInfluence(1, 2, Double.NaN));
  }
}
