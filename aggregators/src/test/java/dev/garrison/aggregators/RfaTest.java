package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ObjectArrays;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cases by hand have six decimals. */
class RfaTest extends AggregatorContract implements WeightedContract {
  RfaTest() {
    super("rfa", "n >= 2f + 1", cohort -> rule(cohort, Weights.equal()), 0x95e98492);
  }

  private static Aggregator rule(Cohort cohort, Weights weights) {
    return new Rfa(cohort, weights, Rfa.Start.ZERO, 3, 0.1);
  }

  @Override
  public Aggregator build(Cohort cohort, Weights weights) {
    return rule(cohort, weights);
  }

  @Override
  protected boolean isEquivariant() {
    return false;
  }

  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  @Override
  protected double tolerance(int n) {
    // An iteration more or less, where the objective falls by just its 1e-6
    return 1e-4;
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return iterate(rows, new double[rows[0].length], 0.1, 3);
  }

  /** Vardi and Zhang's step from the row whose nearest majority is closest. */
  private static double[] fromTheMedoid(double[][] rows) {
    ToDoubleFunction<double[]> reach =
        row ->
            Arrays.stream(rows)
                .mapToDouble(other -> Rows.squaredDistance(row, other))
                .sorted()
                .toArray()[rows.length / 2];
    double[] medoid = Collections.min(Arrays.asList(rows), Comparator.comparingDouble(reach));
    double[] pulls =
        Arrays.stream(rows)
            .mapToDouble(row -> Math.sqrt(Rows.squaredDistance(row, medoid)))
            .map(distance -> distance > 0 ? 1 / distance : 0)
            .toArray();
    double[] others = Rows.weighted(rows, pulls);
    double force = Arrays.stream(pulls).sum() * Math.sqrt(Rows.squaredDistance(others, medoid));
    double stays = Math.min(1, Arrays.stream(pulls).filter(pull -> pull == 0).count() / force);
    return Rows.weighted(new double[][] {medoid, others}, new double[] {stays, 1 - stays});
  }

  /** A far row makes the pairwise distances too coarse, so that the rows are read again. */
  @ParameterizedTest
  @CsvSource({
    "5000, 1, 1",
    "5000, 3, 1",
    "5000, 1, 30",
    "5000, 1, 1e6",
    "5000, 2, 1e30",
    "2, 1, 1",
    "2, 3, 1e3"
  })
  void agreesWithTheOracleFromTheMedoid(int d, int copies, float far) {
    float[][] rows = Rows.random(d + copies, 11, d);
    for (int c = 0; c < d; c++) {
      rows[4][c] *= far;
      rows[0][c] /= 3;
    }
    Arrays.fill(rows, 0, copies, rows[0]);
    double[][] exact = Rows.wide(rows);
    double[] expected = iterate(exact, fromTheMedoid(exact), 1e-6, 3);
    float[] out =
        Rules.of("rfa", 12, 2).aggregate(ObjectArrays.concat(Rows.filled(d, Float.NaN), rows));
    assertArrayEquals(
        expected, Rows.wide(new float[][] {out})[0], tolerance(11), "seed " + (d + copies));
  }

  /** One iteration, since more would hide a wrong start. */
  @Test
  void aWeightCountsAsCopiesDoFromTheMedoid() {
    float[][] rows = Rows.random(5, 5, 7);
    double[][] copies =
        Rows.wide(
            new float[][] {
              rows[0], rows[1], rows[1], rows[2], rows[3], rows[3], rows[3], rows[4], rows[4]
            });
    float[] out =
        new Rfa(new Cohort(5, 0), Weights.of(1, 2, 1, 3, 2), Rfa.Start.MEDOID, 1, 1e-6)
            .aggregate(rows);
    assertArrayEquals(
        iterate(copies, fromTheMedoid(copies), 1e-6, 1),
        Rows.wide(new float[][] {out})[0],
        1e-5,
        "seed 5");
  }

  private static double[] iterate(double[][] rows, double[] start, double nu, int iterations) {
    int n = rows.length;
    double[] z = start;
    double before = Double.MAX_VALUE;
    for (int k = 0; k < iterations; k++) {
      double[] pulls = new double[n];
      double sum = 0;
      for (int i = 0; i < n; i++) {
        double distance = Math.sqrt(Rows.squaredDistance(rows[i], z));
        pulls[i] = 1 / Math.max(nu, distance);
        sum += distance;
      }
      if (before - sum < 1e-6 * sum) {
        break;
      }
      before = sum;
      z = Rows.weighted(rows, pulls);
    }
    return z;
  }

  @ParameterizedTest
  @CsvSource({"1, .331833, .320290", "2, .152002, .155460", "3, .072085, .073091"})
  void walksFromTheWeightedMean(int iterations, float x, float y) {
    assertArrayEquals(
        new float[] {x, y},
        new Rfa(new Cohort(3, 0), Weights.of(3, 1, 1), Rfa.Start.MEAN, iterations, 1e-6)
            .aggregate(Rows.parse("0 0; 4 0; 0 3")),
        1e-6f);
  }

  @Test
  void aFarRowCarriesTheMeanAwayButNotTheMedoid() {
    float[][] rows = Rows.parse("1e38; 1; 2; 3");
    assertTrue(Rules.of("rfa,start:mean", 4, 1).aggregate(rows)[0] > 1e36);
    assertEquals(2, Rules.of("rfa", 4, 1).aggregate(rows)[0], 1);
  }

  @Test
  void getsAwayFromTheMedoid() {
    assertArrayEquals(
        new float[] {1, 1},
        Rules.of("rfa", 4, 1).aggregate(Rows.parse("0 0; 2 0; 2 2; 0 2")),
        0.1f);
  }
}
