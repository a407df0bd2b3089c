package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/**
 * What a rule that takes weights keeps to beside {@link AggregatorContract}: it is the rule without
 * weights on rows that came as often as their weights say. Its suite implements this too.
 */
interface WeightedContract {
  int F = 2;

  Aggregator build(Cohort cohort, Weights weights);

  private AggregatorContract suite() {
    return (AggregatorContract) this;
  }

  private float[] aggregate(Weights weights, float[]... rows) {
    return suite().aggregate(build(new Cohort(rows.length, F), weights), rows);
  }

  /** Weights from 1 to {@code most} of which any F are less than half. */
  static long[] draw(long seed, int n, int most) {
    return draw(seed, n, F, most);
  }

  /** Weights from 1 to {@code most} of which any f are less than half. */
  static long[] draw(long seed, int n, int f, int most) {
    SplittableRandom random = new SplittableRandom(seed);
    long[] weights;
    do {
      weights = random.longs(n, 1, most + 1L).toArray();
    } while (2 * heaviest(weights, f) >= Arrays.stream(weights).sum());
    return weights;
  }

  /** Sum of the f greatest. */
  static long heaviest(long[] weights, int f) {
    return Arrays.stream(weights).sorted().skip(Math.max(0, weights.length - f)).sum();
  }

  /** Each row as often as its weight says. */
  static <T> T[] repeat(T[] rows, long[] weights) {
    int[] which =
        IntStream.range(0, rows.length)
            .flatMap(i -> IntStream.generate(() -> i).limit(weights[i]))
            .toArray();
    T[] all = Arrays.copyOf(rows, which.length);
    Arrays.setAll(all, k -> rows[which[k]]);
    return all;
  }

  /** The result if rows count as often as their weights say. */
  default double[] weightedOracle(double[][] rows, long[] weights) {
    return suite().oracle(repeat(rows, weights), (int) heaviest(weights, F));
  }

  @Property(tries = 60, seed = "20261120")
  default void isAsIfRowsCameAsOftenAsTheirWeightsSay(
      @ForAll @IntRange(max = 1_000_000) int seed,
      @ForAll @IntRange(min = 5, max = 14) int n,
      @ForAll @IntRange(min = 2, max = 9) int most) {
    float[][] rows = Rows.random(seed, n, 70);
    long[] weights = draw(seed, n, most);
    AggregatorContract.assertClose(
        weightedOracle(Rows.wide(rows), weights),
        aggregate(Weights.of(weights), rows),
        suite().tolerance(n),
        "weights " + Arrays.toString(weights));
  }

  @Test
  default void weightsThatAreAllTheSameDoNotChangeABit() {
    int n = suite().n();
    long[] same = new long[n];
    Arrays.fill(same, 7);
    for (float[][] rows :
        new float[][][] {Rows.random(1, n, 500), suite().withHostileRows(1, 500)}) {
      float[] out = suite().aggregate(new Cohort(n, F), rows);
      assertArrayEquals(out, aggregate(Weights.of(same), rows));
      assertArrayEquals(out, aggregate(Weights.equal(), rows));
    }
  }

  @Test
  default void goesByTheIdsOfTheWorkersThatCame() {
    int n = suite().n() + 3;
    long[] weights = draw(2, n, 5);
    int[] came = IntStream.range(0, n).filter(i -> i != 0 && i != 4).toArray();
    float[][] rows = Rows.random(2, came.length, 500);
    float[] out =
        suite()
            .aggregate(build(new Cohort(n, F), Weights.of(weights)), new Proposals(3, came, rows));
    long[] theirs = Arrays.stream(came).mapToLong(i -> weights[i]).toArray();
    assertArrayEquals(aggregate(Weights.of(theirs), rows), out);
  }

  @Test
  default void withWeightsGivesTheSameBitsForEveryNumberOfThreads() {
    int n = suite().n();
    Weights weights = Weights.of(draw(3, n, 1000));
    float[][] rows = suite().withHostileRows(8, 30_000);
    float[] inCaller = aggregate(weights, rows);
    for (int threads : new int[] {1, 2, 7}) {
      ForkJoinPool pool = new ForkJoinPool(threads);
      try {
        assertArrayEquals(inCaller, pool.submit(() -> aggregate(weights, rows)).join());
      } finally {
        pool.shutdown();
      }
    }
  }

  @Test
  default void withWeightsDoesNotModifyItsInputsAndReusesItsScratchWithoutATrace() {
    int n = suite().n();
    Weights weights = Weights.of(draw(4, n, 1000));
    float[][] rows = suite().withHostileRows(10, 5000);
    float[][] before = Rows.copy(rows);
    float[] first = aggregate(weights, rows);
    assertArrayEquals(before, rows);
    if (suite().dependsOnRowsAlone()) {
      Aggregator rule = build(new Cohort(n, F), weights);
      var _ = suite().aggregate(rule, suite().withHostileRows(11, 9000));
      assertArrayEquals(first, suite().aggregate(rule, rows));
    }
  }

  @Test
  default void withWeightsIsFiniteWhenAllRowsAreHuge() {
    int n = suite().n();
    float[][] rows = new float[n][];
    Arrays.setAll(rows, i -> Rows.filled(100, i % 3 == 0 ? -Float.MAX_VALUE : Float.MAX_VALUE));
    float[] out = aggregate(Weights.of(draw(5, n, 1000)), rows);
    assertTrue(Vectors.allFinite(out), Arrays.toString(out));
  }

  @Test
  default void refusesWeightsOfWhichFHoldHalf() {
    assumeTrue(suite().isRobust(), suite().name + " tolerates nobody");
    long[] weights = {9, 1, 1, 1, 1, 1, 1, 8};
    Exception e =
        assertThrows(
            IllegalArgumentException.class, () -> build(new Cohort(8, F), Weights.of(weights)));
    assertEquals(
        suite().name
            + ": no 2 workers may hold half of the weight, got 2 x 17 of 23:"
            + " workers 0 (9), 7 (8); --weight-cap 2 would do",
        e.getMessage());
  }

  @Test
  default void skipsAStepAtWhichFHoldHalfOfTheWeightThatCame() {
    assumeTrue(suite().isRobust(), suite().name + " tolerates nobody");
    Aggregator rule = build(new Cohort(8, F), Weights.of(4, 4, 2, 2, 2, 2, 2, 2));
    float[][] rows = Rows.random(6, 6, 40);
    float[] out = new float[40];
    rule.aggregate(new Proposals(0, new int[] {0, 2, 3, 4, 5, 6}, rows), out);
    Proposals tooLight = new Proposals(0, new int[] {0, 1, 2, 3, 4, 5}, rows);
    Exception e =
        assertThrows(NotEnoughProposalsException.class, () -> rule.aggregate(tooLight, out));
    assertEquals(
        suite().name
            + ": no 2 workers may hold half of the weight, got 2 x 8 of 16 in usable proposals:"
            + " workers 0 (4), 1 (4)",
        e.getMessage());
  }
}
