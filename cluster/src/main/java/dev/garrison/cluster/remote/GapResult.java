package dev.garrison.cluster.remote;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Summarizes several steps with the same gap. All times are in nanoseconds. Immutable.
 *
 * @param response a median node's time from its request to its answer
 * @param majorityEnd the length of a step as the median node's times suggest it, so that a minority
 *     of the nodes cannot choose it
 * @param total the real length of a step
 */
record GapResult(long gap, long response, long majorityEnd, long total) {
  /** The share of a step that a gap must save. */
  private static final double MIN_GAIN = 0.05;

  /** Takes medians. For the majority, a step ends one response after its last request. */
  static GapResult staggered(List<StepTiming> steps) {
    return new GapResult(
        median(steps, StepTiming::gap),
        median(steps, StepTiming::medianResponse),
        median(steps, step -> step.span() + step.medianResponse()),
        median(steps, StepTiming::total));
  }

  /**
   * Summarizes steps that asked all nodes at once.
   *
   * <p>TCP shares a full link unevenly, so half of the nodes may be done when half of the step is
   * over. But the late ones differ from step to step. So the majority's end is the median over the
   * nodes of each node's slowest response. The response is that of the fastest step, so that a few
   * lost packets do not look like a crowded link.
   */
  static GapResult atOnce(List<StepTiming> steps, long total) {
    Map<Integer, Long> slowest = new HashMap<>();
    for (StepTiming step : steps) {
      step.responses().forEach((node, time) -> slowest.merge(node, time, Math::max));
    }
    long majorityEnd = StepTiming.median(slowest.values().stream().mapToLong(Long::longValue));
    long response = steps.stream().mapToLong(StepTiming::medianResponse).min().orElseThrow();
    return new GapResult(0, response, majorityEnd, total);
  }

  static long median(List<StepTiming> steps, ToLongFunction<StepTiming> time) {
    return StepTiming.median(steps.stream().mapToLong(time));
  }

  /** Returns whether these steps are clearly shorter, and the majority's times agree. */
  boolean beats(GapResult baseline) {
    return total < (1 - MIN_GAIN) * baseline.total && majorityEnd < baseline.majorityEnd;
  }
}
