package dev.garrison.aggregators.internal.python;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import java.io.IOException;
import java.util.Arrays;

/** A rule of Python's, with its count of steps and its buffers. Any thread. */
final class ServedRule {
  private final Aggregator rule;
  private float[][] buffers = {};
  private long step;

  ServedRule(Aggregator rule) {
    this.rule = rule;
  }

  /**
   * Reads d, the workers and their rows, and answers with the excluded workers and the aggregate.
   * An unchecked failure leaves the request read whole, and nothing of the answer written.
   */
  synchronized void aggregate(PythonConnection python) throws IOException {
    int d = python.readInt();
    int[] workers = python.readInts();
    try {
      reserve(workers.length + 1, d);
    } catch (OutOfMemoryError e) {
      buffers = new float[0][];
      python.readRows(new float[workers.length][], d);
      throw e;
    }
    float[] out = buffers[0];
    float[][] rows = Arrays.copyOfRange(buffers, 1, workers.length + 1);
    python.readRows(rows, d);
    Proposals proposals = new Proposals(step++, workers, rows);
    rule.aggregate(proposals, out);
    int[] excluded = proposals.excludedWorkers();
    python.writeText(RuleServer.OK);
    python.writeInts(excluded.length);
    python.writeInts(excluded);
    python.writeRow(out);
  }

  private void reserve(int count, int d) {
    if (buffers.length < count || buffers[0].length != d) {
      // The old rows must be garbage before the new ones are allocated
      buffers = new float[0][];
      buffers = new float[count][d];
    }
  }
}
