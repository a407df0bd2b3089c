package dev.garrison.cluster;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.attacks.AttacksOnDeviceContract;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Spaces;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

/** This is the first module that has both the attacks and TensorFlow. */
@Tag("long")
class AttacksOnTensorFlowTest extends AttacksOnDeviceContract {
  @Override
  protected DeviceSpace<?> open(Consumer<String> lines) {
    return new DeviceSpace<>(Spaces.onDevice(ReplicaOptions.defaults()).device(), lines);
  }
}
