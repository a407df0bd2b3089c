package dev.garrison.experiments.device;

/** A tensor of a {@link TensorFlowDevice}. */
public final class DeviceTensor {
  final float[] values;

  DeviceTensor(float[] values) {
    this.values = values;
  }
}
