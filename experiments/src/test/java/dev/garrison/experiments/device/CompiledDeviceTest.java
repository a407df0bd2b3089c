package dev.garrison.experiments.device;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.experiments.ReplicaOptions;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

/** The device under XLA, as on a GPU. */
@Tag("long")
class CompiledDeviceTest extends TensorFlowDeviceTest {
  @Override
  protected DeviceSpace<?> open(Consumer<String> lines) {
    return new DeviceSpace<>(
        new TensorFlowDevice(ReplicaOptions.defaults().sessionConfig(), false, true), lines);
  }

  /** Each new length of a row is compiled anew. */
  @Override
  protected boolean isExhaustive() {
    return false;
  }
}
