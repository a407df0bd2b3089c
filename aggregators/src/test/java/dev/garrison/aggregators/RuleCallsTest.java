package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginChecks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RuleCallsTest {
  private final List<String> warnings = new ArrayList<>();
  private final PluginChecks checks = new PluginChecks(type -> true, warnings::add);

  @AfterEach
  void close() {
    checks.close();
  }

  /** Returns the first row, and zeroes it from a step on. */
  private record FirstRow(long zeroesFrom) implements Aggregator {
    @Override
    public void aggregate(Proposals proposals, float[] out) {
      System.arraycopy(proposals.row(0), 0, out, 0, out.length);
      if (proposals.step() >= zeroesFrom) {
        Arrays.fill(proposals.row(0), 0);
      }
    }
  }

  private static void run(Aggregator rule, float[] row) {
    float[] out = new float[row.length];
    for (int step = 0; step < 5; step++) {
      RuleCalls.aggregate(rule, new Proposals(step, new int[] {0}, new float[][] {row}), out);
      assertArrayEquals(row, out);
    }
  }

  @Test
  void aWorkerThatSendsTheChecksOwnValuesCannotStopARun() {
    run(
        checks.build(() -> new FirstRow(9)),
        new float[] {0x1.5a3c96p-120f, 1234.5f, Float.NaN, Float.POSITIVE_INFINITY});
    assertEquals(List.of(), warnings);
  }

  @Test
  void longRowsAreCopiedToo() {
    float[] row = Rows.filled(1_100_000, 1);
    run(checks.build(() -> new FirstRow(4)), row);
    assertArrayEquals(Rows.filled(1_100_000, 1), row);
    assertEquals(List.of(), warnings);
  }

  @Test
  void theTestKitReportsAChangeOfRows() {
    try (PluginChecks kit = PluginChecks.forTests(warnings::add)) {
      run(kit.build(() -> new FirstRow(4)), new float[] {1, 2});
    }
    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).contains("changes the rows that it is given"), warnings::toString);
  }

  @Test
  void aChangeOfRowsThatTheHeapCannotCopyStopsTheRun() {
    checks.limitCopies(0);
    Aggregator rule = checks.build(() -> new FirstRow(4));
    String message =
        assertThrows(UserException.class, () -> run(rule, Rows.filled(1_100_000, 1))).getMessage();
    assertTrue(message.contains("FirstRow: changed the rows"), message);
  }

  @Test
  void aRuleThatCannotBeBuiltTwiceStillResumes() {
    checks.markResumed();
    run(checks.build(List.of(new FirstRow(9)).iterator()::next), new float[] {1});
    assertTrue(warnings.get(0).contains("FirstRow: cannot be checked"), warnings.toString());
  }

  @Test
  void exclusionsAndInfluenceReachTheCaller() {
    Aggregator rule = checks.build(() -> Rules.of("cge", 3, 1));
    Proposals proposals = Proposals.of(new float[] {1}, new float[] {9}, new float[] {2});
    RuleCalls.aggregate(rule, proposals, new float[1]);
    assertArrayEquals(new int[] {1}, proposals.excludedWorkers());
    assertArrayEquals(new double[] {0.5, 0, 0.5}, proposals.influence(rule).orElseThrow());
  }

  /**
   * Returns each step's first value. Like a run, it reuses its arrays. Step k has rows of k + 1.
   */
  private static List<Float> results(Aggregator rule, int dimension) {
    float[] row = new float[dimension];
    float[] out = new float[dimension];
    List<Float> results = new ArrayList<>();
    for (int step = 0; step < 6; step++) {
      Arrays.fill(row, step + 1f);
      RuleCalls.aggregate(rule, new Proposals(step, new int[] {0}, new float[][] {row}), out);
      results.add(out[0]);
    }
    return results;
  }

  /** Returns the sum of four references to the previous row. */
  private static final class Delayed implements Aggregator {
    private float[] field = {0};
    private Proposals whole = Proposals.of(field);
    private final Map<Integer, float[]> map = new HashMap<>(Map.of(0, field));
    private final Deque<float[]> queue = new ArrayDeque<>(List.of(field));

    @Override
    public void aggregate(Proposals proposals, float[] out) {
      Arrays.fill(out, field[0] + whole.row(0)[0] + map.get(0)[0] + queue.remove()[0]);
      whole = proposals;
      field = proposals.row(0);
      map.put(0, field);
      queue.add(field);
    }
  }

  @Test
  void aKeptRowHoldsItsValuesAtEverySize() {
    List<Float> expected = List.of(0f, 4f, 8f, 12f, 16f, 20f);
    assertEquals(expected, results(checks.build(Delayed::new), 1));
    assertEquals(expected, results(checks.build(Delayed::new), 1_100_000));
    checks.limitCopies(0);
    assertEquals(expected, results(checks.build(Delayed::new), 1));
  }

  @Test
  void aKeptRowThatCannotBeClonedStopsTheRun() {
    checks.limitCopies(0);
    List<List<float[]>> history = new ArrayList<>();
    Aggregator rule =
        checks.build(() ->
            (proposals, out) -> {
              history.add(List.of(proposals.rows()));
              Arrays.fill(out, history.get(0).get(0)[0]);
            });
    String message = assertThrows(UserException.class, () -> results(rule, 1)).getMessage();
    assertTrue(message.contains("keeps a row"), message);
  }

  @Test
  void aRowThatIsKeptInAPairStopsTheRun() {
    checks.limitCopies(0);
    List<Map.Entry<Integer, float[]>> history = new ArrayList<>();
    Aggregator rule =
        checks.build(() ->
            (proposals, out) -> {
              history.add(Map.entry(proposals.worker(0), proposals.row(0)));
              Arrays.fill(out, history.get(0).getValue()[0]);
            });
    String message = assertThrows(UserException.class, () -> results(rule, 1)).getMessage();
    assertTrue(message.contains("keeps a row"), message);
    assertEquals(List.of(), warnings);
  }

  @Test
  void anUnreadableContainerGetsAWarningOnlyWhereRowsAreNotCopied() {
    CompletableFuture<float[]> first = new CompletableFuture<>();
    Aggregator rule =
        checks.build(() ->
            (proposals, out) -> {
              first.complete(proposals.row(0));
              Arrays.fill(out, first.join()[0]);
            });
    results(rule, 1);
    assertEquals(List.of(), warnings);
    checks.limitCopies(0);
    results(rule, 1);
    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).contains("CompletableFuture cannot be searched"), warnings.get(0));
  }

  @Test
  void aRuleThatTakesItsOutputForItsMemoryIsStopped() {
    Aggregator rule =
        checks.build(() ->
            new Aggregator() {
              @Override
              public void aggregate(Proposals proposals, float[] out) {
                out[0] = proposals.row(0)[0] + (proposals.step() == 0 ? 0 : 0.9f * out[0]);
              }
            });
    String message = assertThrows(UserException.class, () -> results(rule, 1)).getMessage();
    assertTrue(message.contains("uses what they held before"), message);
  }

  @Test
  void aRuleThatReadsItsOutputHarmlesslyKeepsItsResults() {
    Aggregator rule =
        checks.build(() ->
            new Aggregator() {
              private float sum;

              @Override
              public void aggregate(Proposals proposals, float[] out) {
                out[0] += proposals.row(0)[0] - out[0];
                sum += out[0];
                out[0] = sum;
              }
            });
    assertEquals(List.of(1f, 3f, 6f, 10f, 15f, 21f), results(rule, 1));
    assertEquals(List.of(), warnings);
  }

  private static final class StaticSum implements Aggregator {
    private static final float[] SUM = {0};

    @Override
    public void aggregate(Proposals proposals, float[] out) {
      SUM[0] += proposals.row(0)[0];
      out[0] = SUM[0];
    }
  }

  @Test
  void aSecondRunInOneProcessWarnsOfStaticStateWithoutChangingIt() {
    results(checks.build(StaticSum::new), 1);
    assertEquals(List.of(), warnings);
    try (PluginChecks second = new PluginChecks(type -> true, warnings::add)) {
      assertEquals(42f, results(second.build(StaticSum::new), 1).get(5));
    }
    assertTrue(warnings.get(0).contains("changes the static field SUM"), warnings.toString());
  }

  @Test
  void theTestKitFindsAKeptRow() {
    assertThrows(
        AssertionError.class, () -> AggregatorContract.KeptArrays.assertNone(Delayed::new, 1));
  }
}
