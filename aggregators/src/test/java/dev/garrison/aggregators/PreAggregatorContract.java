package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.garrison.core.Stateful;
import dev.garrison.core.checks.PluginChecks;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** What every pre-aggregator keeps to, whatever it computes. Each one's test inherits it. */
public abstract class PreAggregatorContract {
  static final int N = 10;
  static final int F = 3;
  private static final long STEP = 6;

  private final Function<Cohort, PreAggregator> rule;
  private final int golden;

  /**
   * @param golden hash of {@link #givesTheSameBitsWithEveryKernel}'s results
   */
  protected PreAggregatorContract(Function<Cohort, PreAggregator> rule, int golden) {
    this.rule = rule;
    this.golden = golden;
  }

  final PreAggregator build(Cohort cohort) {
    return rule.apply(cohort);
  }

  /** The rows that come out, in double, slowly and obviously. */
  protected abstract double[][] oracle(double[][] rows, int f, long step);

  /** Whether a hostile row leaves the others of its group finite, rather than staying as it is. */
  protected boolean groupsRows() {
    return false;
  }

  /** Error of one coordinate, against the oracle, for n values of size up to 3. */
  protected double tolerance(int n) {
    // n additions and a division, each rounding a number no greater than 3n, over n
    return 3 * (n + 1) * AggregatorContract.ROUNDING;
  }

  final PreAggregator build() {
    return build(new Cohort(N, F));
  }

  /** Proposals of workers 0, 3, 6, … */
  static Proposals proposals(long step, float[]... rows) {
    return new Proposals(step, IntStream.range(0, rows.length).map(i -> 3 * i).toArray(), rows);
  }

  final float[][] apply(float[]... rows) {
    return Rows.copy(build().apply(proposals(STEP, rows)).rows());
  }

  @Test
  final void agreesWithItsOracle() {
    for (int d : new int[] {1, 31, 64, 700, 9000}) {
      for (int f = 0; f < 5; f++) {
        for (int n = 2 * f + 1; n <= 2 * f + 4; n++) {
          float[][] rows = Rows.random(n, n, d);
          Proposals out = build(new Cohort(n, f)).apply(proposals(STEP, rows));
          String where = "seed %d, n=%d, f=%d, d=%d".formatted(n, n, f, d);
          assertClose(oracle(Rows.wide(rows), f, STEP), out, n, where);
        }
      }
    }
  }

  @Test
  final void agreesWithItsOracleWhenFewerRowsCome() {
    float[][] rows = Rows.random(1, N - 3, 300);
    Proposals out = build().apply(proposals(STEP, rows));
    assertClose(oracle(Rows.wide(rows), F, STEP), out, N, "seed 1");
  }

  @Test
  final void doesNotDependOnArraysThatItsCallerReuses() {
    AggregatorContract.KeptArrays.assertNone(
        () -> new Pipeline(List.of(build()), Rules.of("average", N, 0)), N);
  }

  @Test
  final void passesTheChecksOfARun() {
    try (PluginChecks checks = PluginChecks.forTests(Assertions::fail)) {
      PreAggregator checked = checks.build(this::build);
      for (int step = 0; step < 6; step++) {
        RuleCalls.apply(
            checked,
            new Proposals(step, IntStream.range(0, N).toArray(), Rows.random(step, N, 40)));
      }
    }
  }

  @Test
  final void givesAsManyRowsAsItPromises() {
    for (int n = F + 1; n < 14; n++) {
      if (!Requirement.of(build().getClass()).holds(n, F)) {
        continue;
      }
      PreAggregator step = build(new Cohort(n, F));
      int rows = step.apply(Proposals.of(Rows.random(2, n, 9))).count();
      assertEquals(step.after(new Cohort(n, F)).n(), rows, "n=" + n);
    }
  }

  @Test
  final void mapsNAndFEachByItself() {
    PreAggregator step = build();
    for (int n = 1; n <= N; n++) {
      for (int f = 0; f <= Math.min(F, n); f++) {
        Cohort apart = step.after(new Cohort(N, f)).reducedTo(step.after(new Cohort(n, 0)).n());
        assertEquals(apart, step.after(new Cohort(n, f)));
      }
    }
  }

  @Test
  final void keepsTheStepAndTheWorkers() {
    Proposals given = proposals(8, Rows.random(3, N, 20));
    Proposals out = build().apply(given);
    assertEquals(8, out.step());
    for (int i = 0; i < out.count(); i++) {
      int worker = out.worker(i);
      assertTrue(worker % 3 == 0 && worker < 3 * N, "worker " + worker);
      if (!groupsRows()) {
        assertEquals(given.worker(i), worker);
      }
    }
  }

  @Test
  final void doesNotModifyItsInputs() {
    for (float[][] rows : List.of(Rows.random(4, N, 500), withHostileRows(4, 500))) {
      float[][] before = Rows.copy(rows);
      Proposals given = proposals(STEP, rows);
      build().apply(given);
      assertArrayEquals(before, rows);
      assertArrayEquals(new int[0], given.excludedWorkers());
    }
  }

  @Test
  final void finiteRowsStayFinite() {
    AggregatorContract.hostileRows(9000)
        .forEach((name, hostile) -> {
          if (allFinite(hostile)) {
            float[][] rows = Rows.random(5, N, hostile.length);
            rows[2] = hostile;
            rows[5] = hostile.clone();
            rows[9] = Rows.filled(hostile.length, -Float.MAX_VALUE);
            for (float[] row : apply(rows)) {
              assertTrue(allFinite(row), name);
            }
          }
        });
  }

  @Test
  final void aRowThatIsNotFiniteStaysSoOrIsLeftOut() {
    for (Map.Entry<String, float[]> hostile : AggregatorContract.hostileRows(5000).entrySet()) {
      if (allFinite(hostile.getValue())) {
        continue;
      }
      for (int at = 0; at < N; at++) {
        float[][] rows = Rows.random(6, N, 5000);
        rows[at] = hostile.getValue();
        Proposals out = build().apply(proposals(STEP, rows));
        for (int i = 0; i < out.count(); i++) {
          boolean finite = groupsRows() || out.worker(i) != 3 * at;
          assertEquals(finite, allFinite(out.row(i)), hostile.getKey() + " at " + at);
        }
      }
    }
  }

  @Test
  final void theMedianBehindItStaysNearTheHonestRows() {
    for (Map.Entry<String, float[]> hostile : AggregatorContract.hostileRows(70).entrySet()) {
      float[][] rows = Rows.random(7, 2 * N, 70);
      for (int i = 0; i < F; i++) {
        rows[5 * i] = hostile.getValue().clone();
      }
      Cohort cohort = new Cohort(2 * N, F);
      PreAggregator step = build(cohort);
      float[] out = new float[70];
      new Pipeline(List.of(step), new Median(step.after(cohort), Weights.equal()))
          .aggregate(Proposals.of(rows), out);
      for (float x : out) {
        // Honest values lie within 3 of 0, and so does whatever an honest majority makes of them
        assertTrue(Math.abs(x) <= 3, hostile.getKey() + ": " + x);
      }
    }
  }

  @Test
  final void givesTheSameBitsForEveryNumberOfThreads() {
    for (float[][] rows : List.of(Rows.random(8, N, 30_000), withHostileRows(8, 30_000))) {
      float[][] inCaller = apply(rows);
      for (int threads : new int[] {1, 2, 7}) {
        ForkJoinPool pool = new ForkJoinPool(threads);
        try {
          assertArrayEquals(inCaller, pool.submit(() -> apply(rows)).join(), threads + " threads");
        } finally {
          pool.shutdown();
        }
      }
    }
  }

  @Test
  final void givesTheSameBitsWithEveryKernel() {
    int hash = 1;
    for (int d : new int[] {7, 5000}) {
      hash = 31 * hash + Arrays.deepHashCode(apply(Rows.random(9, N, d)));
      hash = 31 * hash + Arrays.deepHashCode(apply(withHostileRows(9, d)));
    }
    assertEquals(
        Integer.toHexString(golden),
        Integer.toHexString(hash),
        golden == 0
            ? "put the hash 0x" + Integer.toHexString(hash) + " into the test's constructor"
            : "seed 9; the rule, the kernels, the JVM or the machine changed a bit");
  }

  @Test
  final void reusesItsRowsWithoutATrace() {
    PreAggregator step = build();
    assumeFalse(step instanceof Stateful, "it remembers");
    Proposals given = proposals(STEP, Rows.random(10, N, 5000));
    float[][] first = Rows.copy(step.apply(given).rows());
    step.apply(proposals(STEP, withHostileRows(11, 9000)));
    step.apply(proposals(STEP + 1, Rows.random(12, N - 2, 5000)));
    assertArrayEquals(first, step.apply(given).rows(), "seeds 10, 11, 12");
  }

  @Test
  final void writesToTheSameRowsAtEveryStep() {
    PreAggregator step = build();
    float[][] rows = Rows.random(13, N, 400);
    for (float[] row : rows) {
      row[0] += row == rows[0] ? 100 : 1000;
    }
    List<float[]> first = List.of(step.apply(proposals(STEP, rows)).rows());
    for (float[] row : step.apply(proposals(STEP, rows)).rows()) {
      assertTrue(first.stream().anyMatch(before -> before == row), "a new row at the second step");
    }
  }

  /** Random rows, two of them hostile: one lost a stretch, one is infinite here and there. */
  static float[][] withHostileRows(long seed, int d) {
    float[][] rows = Rows.random(seed, N, d);
    Arrays.fill(rows[1], d / 3, d / 2, Float.NaN);
    for (int c = 0; c < d; c += 5) {
      rows[3][c] = c % 2 == 0 ? Float.POSITIVE_INFINITY : Float.NEGATIVE_INFINITY;
    }
    return rows;
  }

  static boolean allFinite(float[] row) {
    return IntStream.range(0, row.length).allMatch(c -> Float.isFinite(row[c]));
  }

  static double norm(double[] row) {
    return Math.sqrt(Rows.squaredDistance(row, new double[row.length]));
  }

  private void assertClose(double[][] expected, Proposals actual, int n, String where) {
    assertEquals(expected.length, actual.count(), where);
    for (int i = 0; i < expected.length; i++) {
      AggregatorContract.assertClose(
          expected[i], actual.row(i), tolerance(n), where + ", row " + i);
    }
  }
}
