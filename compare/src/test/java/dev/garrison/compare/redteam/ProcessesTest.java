package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ProcessesTest {
  private static final long GIB = 1 << 30;

  @Test
  void areAsManyAsCoresRunsAndMemoryAllow() {
    assertEquals(8, Processes.fitting(8, 100, 100 * GIB, GIB));
    assertEquals(3, Processes.fitting(8, 3, 100 * GIB, GIB));
    assertEquals(4, Processes.fitting(8, 100, 5 * GIB, GIB), "a quarter is kept free");
    assertEquals(1, Processes.fitting(8, 100, 0, GIB), "this process");
    assertEquals(1, Processes.fitting(0, 100, 100 * GIB, GIB));
  }

  @Test
  void newProcessesPayOnlyForLongBatchesAndSoonerOnManyCores() {
    assertFalse(Processes.areFaster(40, 2));
    assertTrue(Processes.areFaster(400, 2));
    assertFalse(Processes.areFaster(5, 16));
    assertTrue(Processes.areFaster(40, 16));
    assertFalse(Processes.areFaster(1e9, 1), "one new process is no faster than this one");
  }
}
