package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.LoopDevice;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.checks.PluginChecks;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** Users' parts mean on a device what they mean on the heap. */
class PluginsOnRowsTest {
  private final DeviceSpace<?> space = LoopDevice.space();
  private final PluginChecks checks = PluginChecks.forTests(Assertions::fail);
  private final Proposals rows =
      Rows.in(space, Proposals.of(new float[] {1, 2}, new float[] {3, 4}));
  private final Row out = space.take(2);

  @AfterEach
  void close() {
    checks.close();
    space.close();
  }

  @Test
  void aWriteToTheOutputsArrayCounts() {
    RowRule rule =
        (proposals, result) -> {
          proposals.space().mean(proposals.handles(), result);
          result.values()[0] = 7;
        };
    RuleCalls.aggregate(checks.build(() -> rule), rows, out);
    assertArrayEquals(new float[][] {{7, 3}}, space.gather(new Row[] {out}, new int[] {0, 1}));
  }

  @Test
  void aRuleThatChangesItsRowsSpoilsNoProposalAndCopiesNothing() {
    RowRule rule =
        (proposals, result) -> {
          proposals.space().scale(0, proposals.handle(0), proposals.handle(0));
          proposals.space().mean(proposals.handles(), result);
          proposals.exclude(0);
        };
    long before = space.traffic();
    RuleCalls.aggregate(checks.build(() -> rule), rows, out);
    assertEquals(before, space.traffic());
    assertArrayEquals(new float[] {1.5f, 2}, out.values());
    assertArrayEquals(new float[] {1, 2}, rows.row(0));
    assertArrayEquals(new int[] {0}, rows.excludedWorkers());
  }

  @Test
  void aPreAggregatorOnRowsCopiesNothing() {
    RowPreAggregator same = proposals -> proposals.withHandles(proposals.handles());
    Pipeline pipeline =
        new Pipeline(List.of(checks.build(() -> same)), new Average(new Cohort(2, 0)));
    long before = space.traffic();
    pipeline.aggregate(rows, out);
    assertEquals(before, space.traffic());
    assertArrayEquals(new float[] {2, 3}, out.values());
  }
}
