package dev.garrison.attacks;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.LoopDevice;
import java.util.function.Consumer;

class AttacksOnLoopDeviceTest extends AttacksOnDeviceContract {
  @Override
  protected DeviceSpace<?> open(Consumer<String> lines) {
    return LoopDevice.space(lines);
  }
}
