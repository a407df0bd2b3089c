package dev.garrison.experiments;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.ByteDataBuffer;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.types.TFloat32;

/**
 * The values of {@link Parameters}. They begin in a tensor of the host or in a device's row, and
 * are copied to another place when they are first needed there. Thread-safe.
 */
final class ParameterValues {
  private record OnHost(TFloat32 tensor, ByteDataBuffer bytes, Runnable release) {
    OnHost(TFloat32 tensor, Runnable release) {
      this(tensor, tensor.asRawTensor().data(), release);
    }
  }

  final int dimension;

  /** Null unless the values began on a device. */
  private final Row original;

  private final Map<RowSpace, Row> copies = new HashMap<>(0);

  /** Null until a device's values are downloaded. */
  private volatile OnHost onHost;

  ParameterValues(TFloat32 tensor, Runnable release) {
    dimension = Math.toIntExact(tensor.size());
    original = null;
    onHost = new OnHost(tensor, release);
  }

  ParameterValues(DeviceSpace<?> space, Row values) {
    dimension = values.dimension();
    original = space.takeLasting(dimension);
    values.copyTo(original);
  }

  static TFloat32 tensorOf(float[] values) {
    return TFloat32.tensorOf(Shape.of(values.length), DataBuffers.of(values, true, false));
  }

  TFloat32 tensor() {
    return host().tensor;
  }

  ByteDataBuffer bytes() {
    return host().bytes;
  }

  private OnHost host() {
    OnHost present = onHost;
    return present == null ? download() : present;
  }

  private synchronized OnHost download() {
    if (onHost == null) {
      float[] values = new float[dimension];
      original.copyTo(Row.of(values));
      TFloat32 tensor = tensorOf(values);
      onHost = new OnHost(tensor, tensor::close);
    }
    return onHost;
  }

  Optional<Row> original() {
    return Optional.ofNullable(original);
  }

  Row row(RowSpace space) {
    return original != null && original.space() == space ? original : copyIn(space);
  }

  private synchronized Row copyIn(RowSpace space) {
    return copies.computeIfAbsent(
        space,
        _ -> {
          Row copy = Row.of(new float[dimension]);
          bytes().asFloats().read(copy.values());
          if (space instanceof DeviceSpace<?> device) {
            Row uploaded = device.takeLasting(dimension);
            copy.copyTo(uploaded);
            return uploaded;
          }
          return copy;
        });
  }

  synchronized void release() {
    copies.forEach(RowSpace::give);
    copies.clear();
    if (original != null) {
      original.space().give(original);
    }
    if (onHost != null) {
      onHost.release.run();
    }
  }
}
