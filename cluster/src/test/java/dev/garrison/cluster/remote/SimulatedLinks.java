package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableMap;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Simulates a step as a fluid, in ticks of a millisecond. Each node downloads, computes and
 * uploads. Transfers in one direction share the server's link evenly, or else each has its own
 * link.
 *
 * @param down ticks that a download needs with a link to itself, like {@code up}
 */
record SimulatedLinks(int nodes, boolean shared, int down, int compute, int up) {
  static final long TICK = 1_000_000;

  /** Returns the times of a step with a gap, in nanoseconds. */
  StepTiming step(long gap) {
    double[][] left = new double[nodes][];
    Arrays.setAll(left, node -> new double[] {down, compute, up});
    Map<Integer, Long> responses = new HashMap<>();
    long now = 0;
    while (responses.size() < nodes) {
      Integer[] stages = new Integer[nodes];
      for (int node = 0; node < nodes; node++) {
        stages[node] = node * gap > now ? -1 : stage(left[node]);
      }
      now += TICK;
      for (int node = 0; node < nodes; node++) {
        int stage = stages[node];
        if (stage >= 0) {
          boolean shares = shared && stage != 1;
          left[node][stage] -=
              shares ? 1.0 / Collections.frequency(Arrays.asList(stages), stage) : 1;
          if (stage(left[node]) < 0) {
            responses.put(node, now - node * gap);
          }
        }
      }
    }
    return new StepTiming(gap, ImmutableMap.copyOf(responses), now);
  }

  /** Returns the first stage that has work left, or -1. */
  private static int stage(double[] left) {
    for (int stage = 0; stage < left.length; stage++) {
      if (left[stage] > 1e-9) {
        return stage;
      }
    }
    return -1;
  }
}
