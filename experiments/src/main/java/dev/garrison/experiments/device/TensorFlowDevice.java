package dev.garrison.experiments.device;

import dev.garrison.aggregators.space.Device;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.experiments.ReplicaOptions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** One of TensorFlow's devices. Its vectors still lie on the heap. */
public final class TensorFlowDevice implements Device<DeviceTensor> {
  TensorFlowDevice(ReplicaOptions options, boolean gpu) {}

  @Override
  public DeviceTensor zeros(int dimension) {
    return new DeviceTensor(new float[dimension]);
  }

  @Override
  public DeviceTensor upload(float[] values) {
    return new DeviceTensor(values.clone());
  }

  @Override
  public void download(DeviceTensor vector, float[] values) {
    System.arraycopy(vector.values, 0, values, 0, values.length);
  }

  @Override
  public void free(DeviceTensor vector) {}

  @Override
  public float[][] gather(List<DeviceTensor> vectors, int[] columns) {
    return RowSpace.heap().gather(rows(vectors), columns);
  }

  @Override
  public double[][] products(List<DeviceTensor> vectors, Optional<DeviceTensor> centre) {
    return RowSpace.heap().products(rows(vectors), centre.map(about -> Row.of(about.values)));
  }

  @Override
  public List<DeviceTensor> evaluate(
      Formula formula, double[] numbers, List<DeviceTensor> vectors) {
    float[][] out = new float[formula.results().length()][vectors.getFirst().values.length];
    RowSpace.heap().evaluate(formula, numbers, rows(vectors), Row.ofEach(out));
    return Arrays.stream(out).map(DeviceTensor::new).toList();
  }

  @Override
  public double[] totals(Formula formula, double[] numbers, List<DeviceTensor> vectors) {
    return RowSpace.heap().totals(formula, numbers, rows(vectors));
  }

  private static Row[] rows(List<DeviceTensor> vectors) {
    return vectors.stream().map(vector -> Row.of(vector.values)).toArray(Row[]::new);
  }

  @Override
  public void close() {}
}
