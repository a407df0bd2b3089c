package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerMomentumTest extends PreAggregatorContract {
  ServerMomentumTest() {
    super(cohort -> new ServerMomentum(0.5f), 0x464d3232);
  }

  @Override
  protected double[][] oracle(double[][] rows, int f, long step) {
    return Arrays.stream(rows)
        .map(row -> Arrays.stream(row).map(x -> x / 2).toArray())
        .toArray(double[][]::new);
  }

  @Test
  void followsEachWorkerByItsIdAndLeavesSavedStateAlone() {
    ServerMomentum step = new ServerMomentum(0.5f);
    step.apply(Proposals.of(Rows.parse("4; 8")));
    Map<String, float[]> saved = step.state();
    step.apply(Proposals.of(Rows.parse("0; NaN")));
    assertArrayEquals(
        new float[] {3}, step.apply(new Proposals(2, new int[] {1}, Rows.parse("2"))).row(0));
    assertArrayEquals(new float[] {4}, saved.get("worker1"));
  }

  @Test
  void aForgottenWorkerBeginsAtZero() {
    ServerMomentum momentum = new ServerMomentum(0.5f);
    momentum.apply(new Proposals(0, new int[] {0, 1}, new float[][] {{4}, {4}}));
    assertEquals(2, momentum.state().size());
    momentum.forget(1);
    assertArrayEquals(
        new float[][] {{3}, {2}},
        momentum.apply(new Proposals(1, new int[] {0, 1}, new float[][] {{4}, {4}})).rows());
  }
}
