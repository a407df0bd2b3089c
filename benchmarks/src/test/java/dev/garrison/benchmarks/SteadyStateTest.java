package dev.garrison.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Maps;
import com.sun.management.ThreadMXBean;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Nnm;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.PluginRegistry;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This JVM has the scalar kernels, which allocate the same whether they are compiled or not. */
@Tag("gate")
class SteadyStateTest {
  private static final int D = 100_000;

  /**
   * With -Xbatch a thread waits for the compiler, so the machine's speed and load decide nothing.
   */
  @Test
  @Tag("process")
  @Tag("long")
  void theVectorKernelsAllocateNoRowEither() throws Exception {
    List<String> options = List.of(OwnJvm.VECTORS, "-Xbatch", "-XX:+UseSerialGC");
    Outcome outcome = Outcome.of(OwnJvm.with(options, SteadyStateTest.class));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.lastLine().startsWith("vector-"), outcome.out());
  }

  public static void main(String[] arguments) {
    SteadyStateTest test = new SteadyStateTest();
    test.noRuleAllocatesARowPerStep();
    test.gasKeepsItsLongPieces();
    test.nnmOfManyRowsAllocatesNoRow();
    System.out.println(Vectors.implementation());
  }

  @Test
  void noRuleAllocatesARowPerStep() {
    Map<String, Long> bytes = new TreeMap<>();
    ForkJoinPool oneThread = new ForkJoinPool(1);
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of())) {
      new RuleTimer(registry, Optional.empty())
          .forEach(
              Rows.random(12, D),
              1,
              (name, call) -> bytes.put(name, oneThread.submit(() -> minimumBytes(call)).join()),
              refusal -> assertTrue(refusal.contains("decode"), refusal));
    } finally {
      oneThread.shutdown();
    }
    assertTrue(bytes.containsKey("nnm+median") && bytes.size() > 35, bytes.toString());
    assertEquals(Map.of(), Maps.filterValues(bytes, count -> count >= Float.BYTES * D));
  }

  /** Histories fill up first, and vectors are objects until the JIT has compiled a kernel. */
  private static long minimumBytes(Runnable call) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long minimum = Long.MAX_VALUE;
    for (int step = 0; step < 1000 && minimum >= Float.BYTES * D; step++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      call.run();
      minimum = Math.min(minimum, threads.getCurrentThreadAllocatedBytes() - before);
    }
    return minimum;
  }

  /** Two pieces of 70,001 columns and a shorter one. */
  @Test
  void gasKeepsItsLongPieces() {
    float[][] rows = Rows.random(12, 210_001);
    float[] out = new float[rows[0].length];
    Aggregator gas = Rules.of("gas,p:3,rule:average", 12, 1);
    long bytes = minimumBytes(() -> gas.aggregate(Proposals.of(rows), out));
    assertTrue(bytes < Float.BYTES * D, bytes + " bytes");
  }

  /**
   * From 40 rows on, other kernels may be used. Vectors that became objects would take gigabytes.
   */
  @Test
  void nnmOfManyRowsAllocatesNoRow() {
    float[][] rows = Rows.random(48, D);
    Nnm nnm = new Nnm(new Cohort(rows.length, 16));
    long bytes = minimumBytes(() -> nnm.apply(Proposals.of(rows)));
    assertTrue(bytes < Float.BYTES * D, bytes + " bytes");
  }
}
