package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.core.internal.check.PluginChecks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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
  void longRowsAreCopiedOnceAPluginHasChangedThem() {
    run(checks.build(() -> new FirstRow(0)), Rows.filled(1_100_000, 1));
    assertEquals(1, warnings.size());
  }

  @Test
  void aChangeOfLongRowsThatWereNotCopiedStopsTheRun() {
    Aggregator rule = checks.build(() -> new FirstRow(4));
    String message =
        assertThrows(UserException.class, () -> run(rule, Rows.filled(1_100_000, 1))).getMessage();
    assertTrue(message.contains("FirstRow: changed the rows"), message);
  }

  @Test
  void aRuleThatCannotBeBuiltTwiceStillRuns() {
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
}
