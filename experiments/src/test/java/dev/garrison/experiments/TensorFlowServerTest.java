package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TensorFlowServerTest {
  @Test
  void aServerTakesAGpuOnlyIfAskedAndItsMemoryOnlyAsNeeded() {
    assertEquals(0, TensorFlowServer.config(1, false).getDeviceCountOrThrow("GPU"));
    assertFalse(TensorFlowServer.config(1, true).containsDeviceCount("GPU"));
    assertTrue(TensorFlowServer.config(1, true).getGpuOptions().getAllowGrowth());
  }
}
