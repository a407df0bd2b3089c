package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CondenseTest extends AggregatorContract {
  private static final Seed SEED = new Seed(7);

  CondenseTest() {
    super("condense", "n >= 2f + 2", cohort -> new Condense(cohort, 0.9, SEED), 0x1fb5dc72);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    double[] out = new double[rows[0].length];
    SplittableRandom random = null;
    for (int c = 0; c < out.length; c++) {
      if (c % ColumnBlocks.COLUMNS == 0) {
        random = SEED.derive("condense", 0, c / ColumnBlocks.COLUMNS).random();
      }
      boolean median = random.nextDouble() < 0.9;
      out[c] = median ? Rows.median(Rows.sortedColumn(rows, c)) : rows[0][c];
    }
    return out;
  }

  /** It trusts the first worker. */
  @Override
  protected boolean isRobust() {
    return false;
  }

  @Override
  protected boolean isSymmetric() {
    return false;
  }

  private static float[] aggregate(double p, long step, float[]... rows) {
    float[] out = Rows.filled(rows[0].length, Float.NaN);
    int[] workers = IntStream.range(0, rows.length).toArray();
    new Condense(new Cohort(rows.length, 1), p, SEED)
        .aggregate(new Proposals(step, workers, rows), out);
    return out;
  }

  @Test
  void withCertaintyIsTheMedianAndWithoutTheFirstRow() {
    float[][] rows = {{9, 1}, {2, 2}, {3, 3}, {4, 8}};
    assertArrayEquals(new float[] {3.5f, 2.5f}, aggregate(1, 0, rows));
    assertArrayEquals(new float[] {9, 1}, aggregate(0, 0, rows));
  }

  @Test
  void takesTheFirstRowAtTheAskedShareOfCoordinates() {
    float[][] rows = new float[4][20_000];
    Arrays.fill(rows[0], 1);
    long first = firstRows(aggregate(0.9, 0, rows));
    // Five standard deviations of 20000 draws of 0.1: 42 each, seed 7
    assertTrue(Math.abs(first - 2000) < 212, first + " of 20000, seed 7");
  }

  @Test
  void choosesAfreshAtEveryStep() {
    float[][] rows = new float[4][1000];
    Arrays.fill(rows[0], 1);
    float[] now = aggregate(0.5, 0, rows);
    float[] next = aggregate(0.5, 1, rows);
    long changed = IntStream.range(0, 1000).filter(k -> now[k] != next[k]).count();
    // Five standard deviations of 1000 coins: 16 each, seed 7
    assertTrue(Math.abs(changed - 500) < 80, changed + " of 1000, seed 7");
  }

  @Test
  void takesTheMedianWhereTheFirstRowIsNotFinite() {
    float[][] rows = {{Float.NaN, 5}, {2, 2}, {3, 3}, {4, 4}};
    assertArrayEquals(new float[] {3, 5}, aggregate(0, 0, rows));
  }

  private static long firstRows(float[] out) {
    return IntStream.range(0, out.length).filter(k -> out[k] == 1).count();
  }
}
