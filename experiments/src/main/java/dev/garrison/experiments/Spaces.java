package dev.garrison.experiments;

import dev.garrison.aggregators.space.Device;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.UserException;
import dev.garrison.experiments.device.DeviceTensor;
import dev.garrison.experiments.device.GpuSettings;
import dev.garrison.experiments.device.TensorFlowDevice;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/** Chooses where a model's rows lie. */
public final class Spaces {
  /** A system property that takes the place of {@code GARRISON_ROWS}, for tests. */
  public static final String PROPERTY = "garrison.rows";

  /** A system property that has XLA compile on a processor too, for tests. */
  public static final String COMPILES_ON_CPU = "garrison.rows.xla";

  private static final String VARIABLE = "GARRISON_ROWS";

  private Spaces() {}

  /**
   * Returns the first GPU's space if the options allow one and there is one, and otherwise the
   * heap, unless {@code GARRISON_ROWS} says {@code device} or {@code heap}. The caller closes a
   * device's.
   */
  public static RowSpace open(ReplicaOptions options) {
    String asked = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
    return switch (asked) {
      case "heap" -> RowSpace.heap();
      case "device" -> onDevice(options);
      case "" -> hasGpu(options) ? onDevice(options) : RowSpace.heap();
      default ->
          throw new UserException(VARIABLE + ": expected device or heap; correct it, or unset it");
    };
  }

  /**
   * Returns a space on the first GPU that the options allow, or else on TensorFlow's CPU device.
   */
  public static DeviceSpace<DeviceTensor> onDevice(ReplicaOptions options) {
    boolean isGpu = hasGpu(options);
    if (isGpu) {
      GpuSettings.chooseFloat32();
    }
    boolean compiles = isGpu || Boolean.getBoolean(COMPILES_ON_CPU);
    return new DeviceSpace<>(
        new TensorFlowDevice(options.sessionConfig(), isGpu, compiles),
        LogManager.getLogger(Spaces.class)::info);
  }

  /** Returns a new space on a device of another library. */
  public static RowSpace on(Device<?> device) {
    return new DeviceSpace<>(device, LogManager.getLogger(Spaces.class)::info);
  }

  /** Returns a space with its type, if it is on one of TensorFlow's devices. */
  @SuppressWarnings("unchecked") // The device decides the type of its vectors
  public static Optional<DeviceSpace<DeviceTensor>> ofTensorFlow(RowSpace space) {
    return space instanceof DeviceSpace<?> own && own.device() instanceof TensorFlowDevice
        ? Optional.of((DeviceSpace<DeviceTensor>) own)
        : Optional.empty();
  }

  private static boolean hasGpu(ReplicaOptions options) {
    return options.gpu() && Devices.gpuCount(options.workerThreads()) > 0;
  }
}
