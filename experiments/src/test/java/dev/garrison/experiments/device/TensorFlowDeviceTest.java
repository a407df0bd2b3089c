package dev.garrison.experiments.device;

import dev.garrison.aggregators.DeviceContract;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.experiments.ReplicaOptions;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

/** The device on TensorFlow's own kernels. */
@Tag("gate")
class TensorFlowDeviceTest extends DeviceContract {
  @Override
  protected DeviceSpace<?> open(Consumer<String> lines) {
    return new DeviceSpace<>(
        new TensorFlowDevice(ReplicaOptions.defaults().sessionConfig(), false, false), lines);
  }

  @Override
  protected boolean flushesSubnormals() {
    return true;
  }
}
