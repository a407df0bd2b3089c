package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** What rules keep to that sort the values at each coordinate and tolerate n ≥ 2f + 1. */
abstract class CoordinateWiseContract extends AggregatorContract {
  CoordinateWiseContract(String name, Function<Cohort, Aggregator> rule, int golden) {
    super(name, "n >= 2f + 1", rule, golden);
  }

  /** The rule on the sorted finite values of one coordinate, f of them Byzantine, in double. */
  abstract double value(double[] sorted, int f);

  /** By how many times the range of the honest values the output may leave it. */
  double slack() {
    return 0;
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    double[] out = new double[rows[0].length];
    for (int c = 0; c < out.length; c++) {
      double[] finite =
          Arrays.stream(Rows.sortedColumn(rows, c)).filter(Double::isFinite).toArray();
      int ignored = rows.length - finite.length;
      out[c] = finite.length == 0 ? 0 : value(finite, Math.max(0, f - ignored));
    }
    return out;
  }

  /** The rule on one coordinate. */
  final float[] column(int f, float... values) {
    float[][] rows = new float[values.length][1];
    for (int i = 0; i < values.length; i++) {
      rows[i][0] = values[i];
    }
    return aggregate(new Cohort(values.length, f), rows);
  }

  @Test
  final void agreesWithItsOracleWhereCoordinatesAreLost() {
    for (long seed = 0; seed < 6; seed++) {
      float[][] rows = Rows.random(seed, n(), 5000);
      SplittableRandom random = new SplittableRandom(seed);
      for (float[] row : rows) {
        for (int packet = 0; packet < 5000; packet += 350) {
          if (random.nextInt(4) == 0) {
            Arrays.fill(row, packet, Math.min(5000, packet + 350), Float.NaN);
          }
        }
      }
      // A row lost whole, and a coordinate that nobody has
      Arrays.fill(rows[0], Float.NEGATIVE_INFINITY);
      for (float[] row : rows) {
        row[4321] = Float.NaN;
      }
      float[] out = aggregate(new Cohort(n(), 2), rows);
      assertEquals(0, out[4321], "seed " + seed);
      assertClose(oracle(Rows.wide(rows), 2), out, tolerance(n()), "seed " + seed);
    }
  }

  @Test
  final void aLostCoordinateDoesNotChangeABitElsewhere() {
    float[][] rows = Rows.random(41, n(), 3000);
    float[] whole = aggregate(new Cohort(n(), 2), rows);
    rows[2][1234] = Float.NaN;
    float[] out = aggregate(new Cohort(n(), 2), rows);
    out[1234] = whole[1234];
    assertArrayEquals(whole, out, "seed 41");
  }

  @Property(tries = 25, seed = "20261120")
  final void staysInTheRangeOfTheHonestValues(
      @ForAll @IntRange(max = 1_000_000) int seed,
      @ForAll @IntRange(min = -3, max = 38) int exponent) {
    if (!isEquivariant()) {
      return;
    }
    float[][] rows = Rows.random(seed, n(), 200);
    double[][] honest = Rows.wide(Arrays.copyOfRange(rows, 2, n()));
    float factor = (float) Math.pow(10, exponent);
    for (int c = 0; c < 200; c++) {
      rows[0][c] *= factor;
      rows[1][c] = c % 2 == 0 ? rows[0][c] : -rows[0][c];
    }
    float[] out = aggregate(new Cohort(n(), 2), rows);
    for (int c = 0; c < 200; c++) {
      double[] sorted = Rows.sortedColumn(honest, c);
      double most = sorted[sorted.length - 1];
      double margin = slack() * (most - sorted[0]) + tolerance(n());
      assertTrue(
          out[c] >= sorted[0] - margin && out[c] <= most + margin,
          "seed %d, factor %g, column %d: %g".formatted(seed, factor, c, out[c]));
    }
  }
}
