package dev.garrison.experiments;

import com.google.common.collect.Lists;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.device.DeviceTensor;
import dev.garrison.experiments.device.TensorFlowDevice;
import java.util.ArrayList;
import java.util.List;

/**
 * Gradients on a device. Each is a call of its own, so its bits do not depend on the others. Since
 * every copy waits for the device, a group's batches go up together, and its losses come down
 * together.
 */
final class DeviceGradients implements OffsetGradients {
  /** The most floats that a group uploads, unless one request has more. */
  private static final int GROUP_FLOATS = 1 << 25;

  private static final int GROUP_SIZE = 64;

  private final GradientFunctions functions;
  private final DeviceSpace<DeviceTensor> space;
  private final TensorFlowDevice device;
  private final int batchSize;
  private final int requestLength;
  private float[] offsets = {};

  DeviceGradients(GradientFunctions functions, int batchSize) {
    this.functions = functions;
    this.space = functions.space;
    this.device = functions.device;
    this.batchSize = batchSize;
    requestLength = functions.requestLength(batchSize);
  }

  @Override
  public void setOffsets(float[] values) {
    offsets = values.clone();
  }

  @Override
  public float gradient(
      Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics) {
    return gradients(parameters, List.of(new BatchGradient(batch, offsets, seed, out, statistics)))[
        0];
  }

  @Override
  public float[] gradients(Parameters parameters, List<BatchGradient> wanted) {
    wanted.forEach(gradient -> BatchTensors.check(gradient.batch(), functions.data, batchSize));
    float[] losses = new float[wanted.size()];
    int done = 0;
    for (List<BatchGradient> group :
        Lists.partition(wanted, Math.clamp(GROUP_FLOATS / requestLength, 1, GROUP_SIZE))) {
      float[][] summaries =
          space.reading(new Row[] {parameters.row(space)}, at -> compute(at.getFirst(), group));
      for (int k = 0; k < summaries.length; k++) {
        float[] statistics = group.get(k).statistics();
        System.arraycopy(summaries[k], 1, statistics, 0, statistics.length);
        losses[done++] = summaries[k][0];
      }
    }
    return losses;
  }

  /** Writes each gradient to its row, and returns each loss with its statistics. */
  private float[][] compute(DeviceTensor parameters, List<BatchGradient> group) {
    List<DeviceTensor> requests =
        device.upload(
            group.size(),
            requestLength,
            (request, k) -> GradientFunctions.write(group.get(k), request));
    List<DeviceTensor> summaries = new ArrayList<>();
    try {
      for (int k = 0; k < group.size(); k++) {
        BatchGradient wanted = group.get(k);
        GradientFunctions.Kind kind =
            new GradientFunctions.Kind(
                batchSize, wanted.offsets().length > 0, wanted.out().dimension() > 0);
        List<DeviceTensor> results = functions.of(kind).call(List.of(parameters, requests.get(k)));
        summaries.add(results.getFirst());
        if (kind.hasGradient()) {
          space.assign(List.of(results.getLast()), wanted.out());
        }
      }
      return device.download(summaries);
    } finally {
      requests.forEach(DeviceTensor::close);
      summaries.forEach(DeviceTensor::close);
    }
  }
}
