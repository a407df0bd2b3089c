package dev.garrison.runner.records;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.LoopDevice;
import dev.garrison.experiments.Parameters;
import dev.garrison.results.records.ChecksumChain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeviceChecksumTest {
  private static String onDevice(float... values) {
    try (DeviceSpace<?> device = LoopDevice.space();
        Parameters parameters = Parameters.copyOf(values)) {
      return new ChecksumChain().next(parameters, device);
    }
  }

  @ParameterizedTest
  @ValueSource(floats = {1e-9f, -0.01f, 1, 2000})
  void theLastBitOfOneWeightChangesIt(float weight) {
    assertNotEquals(onDevice(100, weight, -3), onDevice(100, Math.nextUp(weight), -3));
  }

  @Test
  void aCheckpointOnTheHeapIsVerifiedAgainstIt() {
    float[] values = {0.1f, -1e-7f, 3e38f, Float.NaN, 700};
    try (Parameters saved = Parameters.copyOf(values)) {
      assertTrue(new ChecksumChain().leadsTo(onDevice(values), saved));
      values[1] = 0;
      assertFalse(new ChecksumChain().leadsTo(onDevice(values), saved));
    }
  }
}
