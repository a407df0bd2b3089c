package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.aggregators.algorithms.ClampingLoss;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AutoWinsorizeTest extends PreAggregatorContract {
  private static final Cohort FOUR = new Cohort(4, 1);
  private static final float[][] ALIKE = {{9, 9}, {10, 10}, {11, 11}, {500, -500}};
  private static final float[][] APART = {{1, 0}, {-1, 0}, {0, 1}, {0, -1}};

  AutoWinsorizeTest() {
    super(AutoWinsorize::new, 0x1ae36b4);
  }

  private static double[] losses(double[][] rows, int f) {
    double[][] clamped = new WinsorizeTest().oracle(rows, f, 0);
    return IntStream.range(0, rows.length)
        .mapToDouble(i -> Math.sqrt(Rows.squaredDistance(rows[i], clamped[i])) / norm(rows[i]))
        .sorted()
        .toArray();
  }

  @Override
  protected double[][] oracle(double[][] rows, int f, long step) {
    return losses(rows, f)[(rows.length - 1) / 2] > 0.5
        ? rows
        : new WinsorizeTest().oracle(rows, f, step);
  }

  private static AutoWinsorize resumedAfter(float[][] first) {
    AutoWinsorize stage = new AutoWinsorize(FOUR);
    stage.apply(Proposals.of(first));
    AutoWinsorize resumed = new AutoWinsorize(FOUR);
    resumed.restore(stage.state());
    return resumed;
  }

  @Test
  void theFirstStepDecidesForTheWholeRun() {
    AutoWinsorize on = resumedAfter(ALIKE);
    assertArrayEquals(new float[4][2], on.apply(Proposals.of(APART)).rows());
    assertEquals(Optional.empty(), on.warning());

    AutoWinsorize off = resumedAfter(APART);
    assertArrayEquals(ALIKE, off.apply(Proposals.of(ALIKE)).rows());
    assertTrue(off.warning().orElseThrow().contains("would discard 100%"));
  }

  @Test
  void aSkippedStepDecidesNothing() {
    AutoWinsorize stage = new AutoWinsorize(FOUR);
    assertThrows(
        NotEnoughProposalsException.class, () -> stage.apply(Proposals.of(ALIKE[0], ALIKE[1])));
    assertArrayEquals(APART, stage.apply(Proposals.of(APART)).rows());
  }

  @Test
  void aLiarCannotPutTheDecisionOffWithNan() {
    float[][] first = {ALIKE[0], ALIKE[1], ALIKE[2], {Float.NaN, 0}};
    assertArrayEquals(new float[4][2], resumedAfter(first).apply(Proposals.of(APART)).rows());
  }

  @Test
  void liarsCannotRaiseTheLossAboveThatOfTheHonestRowsAlone() {
    for (int seed = 0; seed < 60; seed++) {
      int f = 1 + seed % 3;
      float[][] honest = Rows.random(seed, 2 * f + 1 + seed % 4, 70);
      for (float[] row : honest) {
        Vectors.axpy((float) (seed % 5), Rows.filled(70, 1), row);
      }
      float[] median = new float[70];
      new Median(new Cohort(honest.length, f), Weights.equal())
          .aggregate(Proposals.of(honest), median);
      for (float[] lie :
          Iterables.concat(
              AggregatorContract.hostileRows(70).values(),
              List.of(median, honest[0], Rows.filled(70, 1e-20f)))) {
        float[][] rows = Arrays.copyOf(honest, honest.length + f);
        Arrays.fill(rows, honest.length, rows.length, lie);
        // The two sums round differently
        double bound = losses(Rows.wide(honest), f)[honest.length - 1] + 1e-12;
        assertTrue(ClampingLoss.of(rows, f).removed() <= bound, "seed " + seed);
      }
    }
  }
}
