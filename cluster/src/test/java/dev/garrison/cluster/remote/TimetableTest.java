package dev.garrison.cluster.remote;

import static dev.garrison.cluster.remote.SimulatedLinks.TICK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the timetable on simulated links, without a real clock. */
class TimetableTest {
  private static final long NO_TIMEOUT = Long.MAX_VALUE;

  /** Like `mlp` behind a server's link of 100 Mbit/s. */
  private static final SimulatedLinks SHARED = new SimulatedLinks(6, true, 26, 2, 26);

  /** Like `mlp` with 20 Mbit/s at each node. */
  private static final SimulatedLinks SEPARATE = new SimulatedLinks(6, false, 132, 2, 132);

  private static List<StepTiming> run(
      Timetable timetable, int nodes, int steps, LongFunction<StepTiming> network) {
    List<StepTiming> timings = new ArrayList<>();
    for (int step = 0; step < steps; step++) {
      timings.add(network.apply(timetable.gap(nodes, NO_TIMEOUT)));
      timetable.finished(timings.get(step));
    }
    return timings;
  }

  private static List<StepTiming> run(Timetable timetable, int steps, SimulatedLinks links) {
    return run(timetable, links.nodes(), steps, cached(links));
  }

  private static LongFunction<StepTiming> cached(SimulatedLinks links) {
    Map<Long, StepTiming> known = new HashMap<>();
    return gap -> known.computeIfAbsent(gap, links::step);
  }

  private static double meanTotal(List<StepTiming> steps) {
    return steps.stream().mapToLong(StepTiming::total).average().orElseThrow();
  }

  private static StepTiming delayed(StepTiming step, IntToLongFunction delayOfNode) {
    ImmutableMap.Builder<Integer, Long> responses = ImmutableMap.builder();
    long total = 0;
    for (int node = 0; node < step.nodes(); node++) {
      long response = Math.max(1, step.responses().get(node) + delayOfNode.applyAsLong(node));
      responses.put(node, response);
      total = Math.max(total, node * step.gap() + response);
    }
    return new StepTiming(step.gap(), responses.buildOrThrow(), total);
  }

  @ParameterizedTest
  @CsvSource({"6,26,2,26", "2,50,2,50", "20,10,5,10", "6,26,2,78", "6,40,2,10", "6,26,300,26"})
  void onASharedLinkItComesCloseToTheBestGap(int nodes, int down, int compute, int up) {
    SimulatedLinks links = new SimulatedLinks(nodes, true, down, compute, up);
    long best =
        IntStream.range(0, down + up)
            .mapToLong(gap -> links.step(gap * TICK).total())
            .min()
            .orElseThrow();
    double mean = meanTotal(run(new Timetable(), 1000, links));
    // Candidates are a fifth apart, and the trials cost about 1%
    assertTrue(mean < 1.08 * best, mean + " against " + best);
    assertTrue(mean < 0.92 * links.step(0).total());
  }

  @Test
  void withoutASharedLinkTheTrialsCostAboutOnePercent() {
    List<StepTiming> steps = run(new Timetable(), 1000, SEPARATE);
    assertEquals(1.01, meanTotal(steps) / SEPARATE.step(0).total(), 0.003);
    assertEquals(1, steps.stream().limit(40).filter(step -> step.gap() > 0).count());
  }

  @Test
  void lostPacketsDoNotLookLikeAGain() {
    LongFunction<StepTiming> separate = cached(SEPARATE);
    for (int seed = 0; seed < 30; seed++) {
      List<Double> means = new ArrayList<>();
      for (boolean usesTimetable : List.of(true, false)) {
        SplittableRandom random = new SplittableRandom(seed);
        IntToLongFunction retransmission = node -> random.nextInt(5) == 0 ? 200 * TICK : 0;
        LongFunction<StepTiming> lossy =
            gap -> delayed(separate.apply(usesTimetable ? gap : 0), retransmission);
        means.add(meanTotal(run(new Timetable(), 6, 200, lossy)));
      }
      assertTrue(means.get(0) < 1.03 * means.get(1), "seed " + seed + ": " + means);
    }
  }

  @Test
  void stepsThatGetFasterByThemselvesDoNotLookLikeAGain() {
    Timetable timetable = new Timetable();
    run(timetable, 5, SEPARATE);
    List<StepTiming> warm = run(timetable, 45, new SimulatedLinks(6, false, 60, 2, 60));
    assertTrue(warm.stream().skip(20).allMatch(step -> step.gap() == 0));
  }

  @Test
  void aLinkThatBecomesSlowIsNoticed() {
    Timetable timetable = new Timetable();
    run(timetable, 100, SEPARATE);
    run(timetable, 70, SHARED);
    assertTrue(meanTotal(run(timetable, 50, SHARED)) < 0.62 * SHARED.step(0).total());
  }

  @ParameterizedTest
  @CsvSource({"false,132", "false,3", "true,3"})
  void aGapThatNoLongerFitsIsDroppedWithinTenSteps(boolean shared, int transfer) {
    Timetable timetable = new Timetable();
    assertTrue(run(timetable, 50, SHARED).get(49).gap() > 0);
    List<StepTiming> later =
        run(timetable, 11, new SimulatedLinks(6, shared, transfer, 2, transfer));
    assertTrue(later.stream().anyMatch(step -> step.gap() == 0));
  }

  @Test
  void aSlowNodeAtTheEndOfTheOrderIsNotMadeSlower() {
    LongFunction<StepTiming> shared = cached(SHARED);
    // Its own link or processor takes 400 ms, whatever the others do
    LongFunction<StepTiming> network =
        gap -> {
          StepTiming step = shared.apply(gap);
          return delayed(step, node -> node == 5 ? 400 * TICK - step.responses().get(5) : 0);
        };
    assertTrue(meanTotal(run(new Timetable(), 6, 1000, network)) < 1.02 * 400 * TICK);
  }

  @Test
  void twoOfSixNodesCannotBringAboutAGapThatTheOthersDoNotNeed() {
    LongFunction<StepTiming> separate = cached(SEPARATE);
    // The longer the gap, the less they delay
    LongFunction<StepTiming> network =
        gap -> delayed(separate.apply(gap), node -> node < 2 ? 9000 * TICK - 100 * gap : 0);
    List<StepTiming> steps = run(new Timetable(), 6, 1000, network);
    double meanSpan = steps.stream().mapToLong(StepTiming::span).average().orElseThrow();
    assertTrue(meanSpan < 0.015 * SEPARATE.step(0).total(), "mean span " + meanSpan);
  }

  @Test
  void twoOfSixNodesCannotStretchTheGapWhateverTheyDo() {
    LongFunction<StepTiming> shared = cached(SHARED);
    List<StepTiming> honest = run(new Timetable(), 300, SHARED);
    for (int seed = 0; seed < 60; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int first = random.nextInt(5);
      boolean favoursLongGaps = seed % 2 == 0;
      LongFunction<StepTiming> network =
          gap -> {
            long delay =
                favoursLongGaps ? 9000 * TICK - 100 * gap : random.nextLong(-900, 900) * TICK;
            return delayed(
                shared.apply(gap), node -> node == first || node == first + 1 ? delay : 0);
          };
      List<StepTiming> attacked = run(new Timetable(), 6, 300, network);
      // They can shift a median to another honest node's time, which differs by a tick or two
      assertTrue(gaps(attacked).getMax() <= 1.05 * gaps(honest).getMax(), "seed " + seed);
      assertTrue(gaps(attacked).getAverage() <= 1.05 * gaps(honest).getAverage(), "seed " + seed);
    }
  }

  private static LongSummaryStatistics gaps(List<StepTiming> steps) {
    return steps.stream().mapToLong(StepTiming::gap).summaryStatistics();
  }

  @Test
  void theRequestsTakeAtMostATenthOfTheTimeout() {
    Timetable timetable = new Timetable();
    run(timetable, 50, SHARED);
    assertEquals(10 * TICK, timetable.gap(6, 500 * TICK));
    assertEquals(0, timetable.gap(1, NO_TIMEOUT));
  }

  @Test
  void afterATimeoutAllNodesAreAskedAtOnceUntilANewTrial() {
    Timetable timetable = new Timetable();
    run(timetable, 50, SHARED);
    timetable.timedOut();
    List<StepTiming> later = run(timetable, 80, SHARED);
    assertTrue(later.stream().limit(32).allMatch(step -> step.gap() == 0));
    assertTrue(later.get(79).gap() > 0);
  }
}
