package dev.garrison.experiments.device;

import static com.google.common.base.Preconditions.checkState;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_ContextAddFunctionDef;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_ContextListDevices;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_ContextOptionsSetConfig;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_ContextOptionsSetDevicePlacementPolicy;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_DEVICE_PLACEMENT_EXPLICIT;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_DeleteContext;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_DeleteOp;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_Execute;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_NewContext;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_NewOp;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_NewTensorHandle;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_OpAddInput;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_OpSetAttrBool;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_OpSetAttrString;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_OpSetDevice;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_TensorHandleBackingDeviceName;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_TensorHandleCopySharingTensor;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_TensorHandleCopyToDevice;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_TensorHandleNumElements;
import static org.tensorflow.internal.c_api.global.tensorflow.TFE_TensorHandleResolve;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_AllocateTensor;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DOUBLE;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteDeviceList;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteStatus;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteTensor;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeviceListCount;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeviceListMemoryBytes;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeviceListName;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_FLOAT;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_NewStatus;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_TensorByteSize;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_TensorData;

import dev.garrison.experiments.graphs.TensorAllocator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.DoublePointer;
import org.bytedeco.javacpp.FloatPointer;
import org.bytedeco.javacpp.IntPointer;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.javacpp.PointerPointer;
import org.tensorflow.internal.c_api.TFE_Context;
import org.tensorflow.internal.c_api.TFE_ContextOptions;
import org.tensorflow.internal.c_api.TFE_Op;
import org.tensorflow.internal.c_api.TFE_TensorHandle;
import org.tensorflow.internal.c_api.TF_DeviceList;
import org.tensorflow.internal.c_api.TF_Status;
import org.tensorflow.internal.c_api.TF_Tensor;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.proto.FunctionDef;

/**
 * TensorFlow's eager C interface, for one device. TensorFlow Java's own classes would leave tensors
 * to the garbage collector. Thread-safe.
 *
 * <p>On a GPU, a call returns once its kernels are launched. A copy in either direction waits for
 * all kernels that were launched before it.
 */
final class EagerContext implements AutoCloseable {
  private static final String DEVICES = "/job:localhost/replica:0/task:0/device:";
  private static final String HOST = DEVICES + "CPU:0";

  private final TFE_Context context;
  private final ReadWriteLock use = new ReentrantReadWriteLock();
  final boolean isGpu;

  /** The device's name. */
  final String place;

  EagerContext(ConfigProto config, boolean isGpu) {
    this.isGpu = isGpu;
    place = DEVICES + (isGpu ? "GPU:0" : "CPU:0");
    TensorAllocator.initialize();
    byte[] bytes = config.toByteArray();
    try (TF_Status status = TF_Status.newStatus();
        TFE_ContextOptions options = TFE_ContextOptions.newContextOptions();
        BytePointer serialized = new BytePointer(bytes)) {
      TFE_ContextOptionsSetConfig(options, serialized, bytes.length, status);
      status.throwExceptionIfNotOK();
      // XLA wants an input on the host if it would compile anew for each value. That is then
      // refused
      TFE_ContextOptionsSetDevicePlacementPolicy(options, TFE_DEVICE_PLACEMENT_EXPLICIT);
      context = TFE_NewContext(options, status);
      status.throwExceptionIfNotOK();
    }
  }

  /** Makes one call of the interface, and throws its error. */
  private <R> R call(Function<TF_Status, R> work) {
    TF_Status status = TF_NewStatus();
    use.readLock().lock();
    try {
      checkState(!context.isNull(), "the device is closed");
      R result = work.apply(status);
      status.throwExceptionIfNotOK();
      return result;
    } finally {
      use.readLock().unlock();
      TF_DeleteStatus(status);
    }
  }

  private void run(Consumer<TF_Status> work) {
    var _ =
        call(status -> {
          work.accept(status);
          return status;
        });
  }

  /** Returns how many bytes TensorFlow may take on the device. */
  long memoryLimit() {
    TF_DeviceList devices = call(status -> TFE_ContextListDevices(context, status));
    try {
      int index =
          IntStream.range(0, TF_DeviceListCount(devices))
              .filter(k ->
                  call(status -> TF_DeviceListName(devices, k, status)).getString().equals(place))
              .findFirst()
              .orElseThrow();
      return call(status -> TF_DeviceListMemoryBytes(devices, index, status));
    } finally {
      TF_DeleteDeviceList(devices);
    }
  }

  void add(FunctionDef function) {
    byte[] bytes = function.toByteArray();
    try (BytePointer serialized = new BytePointer(bytes)) {
      run(status -> TFE_ContextAddFunctionDef(context, serialized, bytes.length, status));
    }
  }

  /** Returns a tensor of floats that a writer has filled. */
  DeviceTensor upload(Consumer<FloatPointer> writer, long... shape) {
    return upload(TF_FLOAT, Float.BYTES, shape, data -> writer.accept(new FloatPointer(data)));
  }

  DeviceTensor upload(double[] values) {
    long[] shape = {values.length};
    return upload(TF_DOUBLE, Double.BYTES, shape, data -> new DoublePointer(data).put(values));
  }

  private DeviceTensor upload(int type, int width, long[] shape, Consumer<Pointer> writer) {
    long bytes = width * Shape.of(shape).size();
    TF_Tensor tensor = TF_AllocateTensor(type, shape, shape.length, bytes);
    try {
      Pointer data = Pointer.isNull(tensor) ? null : TF_TensorData(tensor);
      if (Pointer.isNull(data)) {
        throw new OutOfMemoryError("TensorFlow cannot allocate " + bytes + " bytes");
      }
      writer.accept(data);
      try (DeviceTensor onHost =
          new DeviceTensor(call(status -> TFE_NewTensorHandle(tensor, status)), HOST)) {
        return copy(onHost, place);
      }
    } finally {
      TF_DeleteTensor(tensor);
    }
  }

  /** Returns the tensor on a device. If it is there already, the two share their memory. */
  DeviceTensor copy(DeviceTensor tensor, String to) {
    return new DeviceTensor(
        call(status ->
            to.equals(tensor.place)
                ? TFE_TensorHandleCopySharingTensor(tensor.handle(), status)
                : TFE_TensorHandleCopyToDevice(tensor.handle(), context, to, status)),
        to);
  }

  int size(DeviceTensor tensor) {
    return Math.toIntExact(call(status -> TFE_TensorHandleNumElements(tensor.handle(), status)));
  }

  void download(DeviceTensor tensor, float[] values) {
    download(
        tensor, (long) Float.BYTES * values.length, data -> new FloatPointer(data).get(values));
  }

  void download(DeviceTensor tensor, double[] values) {
    download(
        tensor, (long) Double.BYTES * values.length, data -> new DoublePointer(data).get(values));
  }

  private void download(DeviceTensor tensor, long bytes, Consumer<Pointer> reader) {
    // Resolving the device's own handle would keep the host's copy as long as that handle
    try (DeviceTensor onHost = copy(tensor, HOST)) {
      TF_Tensor resolved = call(status -> TFE_TensorHandleResolve(onHost.handle(), status));
      try {
        long actual = TF_TensorByteSize(resolved);
        checkState(actual == bytes, "tensor: expected %s bytes, got %s", bytes, actual);
        reader.accept(TF_TensorData(resolved));
      } finally {
        TF_DeleteTensor(resolved);
      }
    }
  }

  /** Calls a function on the device, and returns its results there. */
  List<DeviceTensor> execute(
      String function, Map<String, AttrValue> attributes, List<DeviceTensor> inputs, int results) {

    TFE_Op op = call(status -> TFE_NewOp(context, function, status));
    try (PointerPointer<TFE_TensorHandle> handles = new PointerPointer<>(results);
        IntPointer count = new IntPointer(1L).put(results)) {
      run(status -> TFE_OpSetDevice(op, place, status));
      attributes.forEach((name, value) -> set(op, name, value));
      inputs.forEach(input -> run(status -> TFE_OpAddInput(op, input.handle(), status)));
      run(status -> TFE_Execute(op, handles, count, status));
      return IntStream.range(0, results)
          .mapToObj(k -> adopt(new TFE_TensorHandle(handles.get(k)), place))
          .toList();
    } finally {
      TFE_DeleteOp(op);
    }
  }

  private static void set(TFE_Op op, String name, AttrValue value) {
    if (value.hasB()) {
      TFE_OpSetAttrBool(op, name, (byte) (value.getB() ? 1 : 0));
      return;
    }
    try (BytePointer text = new BytePointer(value.getS().toByteArray())) {
      TFE_OpSetAttrString(op, name, text, value.getS().size());
    }
  }

  /** An operation without a kernel for GPUs leaves its result on the host. */
  private DeviceTensor adopt(TFE_TensorHandle handle, String on) {
    String backing = call(status -> TFE_TensorHandleBackingDeviceName(handle, status)).getString();
    if (backing.equals(on)) {
      return new DeviceTensor(handle, place);
    }
    try (DeviceTensor astray = new DeviceTensor(handle, backing)) {
      return copy(astray, place);
    }
  }

  @Override
  public void close() {
    use.writeLock().lock();
    try {
      if (!context.isNull()) {
        TFE_DeleteContext(context);
        context.setNull();
      }
    } finally {
      use.writeLock().unlock();
    }
  }
}
