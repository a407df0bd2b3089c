package dev.garrison.aggregators.space;

import dev.garrison.aggregators.DeviceContract;
import java.util.function.Consumer;

class LoopDeviceTest extends DeviceContract {
  @Override
  protected DeviceSpace<?> open(Consumer<String> lines) {
    return LoopDevice.space(lines);
  }
}
