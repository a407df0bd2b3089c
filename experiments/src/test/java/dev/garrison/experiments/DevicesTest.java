package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import org.junit.jupiter.api.Test;

class DevicesTest {
  @Test
  void aMissingGpuIsBlamedOnTheBuildOrOnCuda() {
    assertTrue(Devices.whyNoGpu(false).matches(".*build for CPUs.*clone.*-Pgpu.*"));
    assertTrue(
        Devices.whyNoGpu(true).matches(".*CUDA.*LD_LIBRARY_PATH.*TF_CPP_MAX_VLOG_LEVEL=3.*"));
  }

  @Test
  void aBuildForProcessorsSeesNoGpu() {
    assumeFalse(System.getProperty("java.class.path").contains("-gpu"), "a build for GPUs");

    assertEquals(0, Devices.gpuCount(1));
  }

  @Test
  void tellsTensorFlowsVersion() {
    String version = Devices.tensorFlowVersion();

    assertTrue(version.matches("2\\.\\d+\\.\\d+.*"), version);
  }
}
