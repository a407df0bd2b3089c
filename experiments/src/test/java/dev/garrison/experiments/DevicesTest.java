package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DevicesTest {
  @Test
  void onlyAMachineWithACardAndWithoutTheLibrariesIsToldToInstallThem(@TempDir Path installed) {
    Optional<String> card = Optional.of("NVIDIA L4");
    Optional<Path> missing = Optional.of(installed.resolve("missing"));

    assertEquals(
        "the libraries for the NVIDIA L4 are missing; run \"garrison gpu install\" on this machine",
        Devices.whyNoGpu(card, missing, "garrison"));
    assertEquals(
        "this machine shows no NVIDIA card, or lacks its driver",
        Devices.whyNoGpu(Optional.empty(), missing, "garrison"));
    assertTrue(Devices.whyNoGpu(card, Optional.of(installed), "garrison").contains("VLOG_LEVEL"));
    assertTrue(Devices.whyNoGpu(card, Optional.empty(), "garrison").contains("Linux x86-64"));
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
