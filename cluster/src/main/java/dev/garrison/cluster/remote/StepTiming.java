package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableMap;
import java.util.stream.LongStream;

/**
 * The times of a step in nanoseconds, all measured by the server. Immutable.
 *
 * @param gap the planned time between the requests to two nodes; 0 if all were asked at once
 * @param responses by node, the time from its request to its last answer
 * @param total the time from the first request to the last answer, which any node can lengthen
 */
record StepTiming(long gap, ImmutableMap<Integer, Long> responses, long total) {
  /**
   * Returns the upper median, or 0 if there are no values. Fewer than half of the values cannot
   * move it outside the range of the others.
   */
  static long median(LongStream values) {
    long[] sorted = values.sorted().toArray();
    return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
  }

  int nodes() {
    return responses.size();
  }

  /** Returns the time from the first request to the last. */
  long span() {
    return gap * Math.max(0, nodes() - 1);
  }

  long medianResponse() {
    return median(responses.values().stream().mapToLong(Long::longValue));
  }
}
