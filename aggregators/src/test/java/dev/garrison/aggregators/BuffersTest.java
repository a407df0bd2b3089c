package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

class BuffersTest extends PreAggregatorContract {
  BuffersTest() {
    super(cohort -> new Buffers(cohort.n() > 15 ? 10 : 5), 0x1a443de6);
  }

  @Override
  protected boolean groupsRows() {
    return true;
  }

  /** Row i is that of worker 3i, so rows that are 5 apart share a buffer. */
  @Override
  protected double[][] oracle(double[][] rows, int f, long step) {
    double[][] means = new double[Math.min(5, rows.length)][rows[0].length];
    for (int i = 0; i < rows.length; i++) {
      int members = (rows.length - i % 5 + 4) / 5;
      for (int c = 0; c < rows[i].length; c++) {
        means[i % 5][c] += rows[i][c] / members;
      }
    }
    return means;
  }

  @Test
  void groupsByWorkerAndNotByArrival() {
    Proposals came = new Proposals(0, new int[] {0, 2, 5}, new float[][] {{1}, {3}, {10}});
    assertArrayEquals(new float[][] {{2}, {10}}, new Buffers(2).apply(came).rows());
  }
}
