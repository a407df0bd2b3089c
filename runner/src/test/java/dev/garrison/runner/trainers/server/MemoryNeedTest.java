package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.runner.scenarios.Runs;
import dev.garrison.testing.Outcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryNeedTest {
  private static final long GIB = 1L << 30;

  @Test
  void nothingIsSaidOfARunThatFits() {
    MemoryNeed need = new MemoryNeed(GIB, GIB, GIB, GIB);
    assertEquals(3 * GIB, need.heap());
    assertEquals(Optional.empty(), need.check(0, 4 * GIB, 8 * GIB));
  }

  @Test
  void proposalsThatCannotFitAreRefusedWithWhatToAllow() {
    UserException e =
        assertThrows(
            UserException.class, () -> new MemoryNeed(5 * GIB, 0, 0, 0).check(0, 4 * GIB, 9 * GIB));
    assertTrue(e.getMessage().startsWith("this run does not fit into memory: "), e.getMessage());
    // 5 GiB are nine tenths of what the JVM makes usable of it
    assertTrue(e.getMessage().contains("GARRISON_JAVA_OPTS=-Xmx6693m"), e.getMessage());
    assertTrue(e.getMessage().contains("--nb-workers"), e.getMessage());
  }

  @Test
  void noMoreIsToBeAllowedThanTheMachineHas() {
    UserException e =
        assertThrows(
            UserException.class, () -> new MemoryNeed(0, 5 * GIB, 0, 0).check(0, 4 * GIB, 5 * GIB));
    assertTrue(e.getMessage().contains("lower batch-size"), e.getMessage());
    assertTrue(e.getMessage().endsWith("this machine has too little memory free (5.00 GiB)"));
  }

  @Test
  void whatMayNotFitIsAWarning() {
    String heap = new MemoryNeed(2 * GIB, 0, 2 * GIB, 0).check(GIB, 4 * GIB, 64 * GIB).get();
    assertTrue(heap.startsWith("this run may not fit into memory: "), heap);
    String tensors = new MemoryNeed(GIB, 0, 0, 9 * GIB).check(GIB, 4 * GIB, 8 * GIB).get();
    assertTrue(tensors.contains("9.00 GiB of them for what the model computes"), tensors);
  }

  /** The serial collector keeps back a thirtieth of the heap, and the parallel one a ninth. */
  @Test
  void theAdvisedHeapEndsTheWarning() {
    MemoryNeed need = new MemoryNeed(GIB / 4, 0, GIB / 4, 0);
    String warning = need.check(GIB / 32, GIB / 2, 64 * GIB).orElseThrow();
    long advised = Long.parseLong(warning.replaceAll(".*-Xmx(\\d+)m.*", "$1")) << 20;
    assertEquals(Optional.empty(), need.check(GIB / 32, advised / 9 * 8, 64 * GIB));
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2000000000, true"})
  void whatALocalAttackKeepsIsCounted(int lag, boolean warns) {
    String command =
        "--dataset blobs --model jvm-logistic --nb-workers 3 --f 1 --aggregator median --lr 0.1"
            + " --max-step 1 --checkpoint-dir - --nb-local-byz-workers 1 --local-attack stale,lag:";
    Outcome outcome = Runs.run(List.of((command + lag).split(" ")));
    assertEquals(0, outcome.status(), outcome.err());
    String said = outcome.out() + outcome.err();
    assertEquals(warns, said.contains("may not fit into memory"), said);
  }
}
