package dev.garrison.experiments.device;

import static com.google.common.base.Preconditions.checkState;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_DeleteTensorHandle;

import org.tensorflow.internal.c_api.TFE_TensorHandle;

/** An immutable tensor in the memory of a {@link TensorFlowDevice}. Its owner closes it. */
public final class DeviceTensor implements AutoCloseable {
  private final TFE_TensorHandle handle;

  /** The name of the device that holds it. */
  final String place;

  DeviceTensor(TFE_TensorHandle handle, String place) {
    // JavaCPP returns an argument itself where the result has its address
    this.handle = new TFE_TensorHandle(handle);
    this.place = place;
  }

  TFE_TensorHandle handle() {
    checkState(!handle.isNull(), "the tensor is closed");
    return handle;
  }

  /** Frees it, once the operations that read it are done. Does not wait for them. */
  @Override
  public synchronized void close() {
    if (!handle.isNull()) {
      TFE_DeleteTensorHandle(handle);
      handle.setNull();
    }
  }
}
