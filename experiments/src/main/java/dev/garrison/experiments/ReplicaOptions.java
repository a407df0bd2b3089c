package dev.garrison.experiments;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.experiments.device.GpuSettings;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.proto.GPUOptions;
import org.tensorflow.proto.GraphOptions;
import org.tensorflow.proto.RewriterConfig;

/**
 * How a model is computed.
 *
 * @param workerThreads threads of one TensorFlow operation, at least 1; part of a run's identity,
 *     since it changes the order of additions
 * @param gpu whether TensorFlow may use GPU devices
 * @param l1 s in s·Σ|w|, added to the training loss; finite, not negative
 * @param l2 s in s·‖w‖₂, added to the training loss; finite, not negative
 */
public record ReplicaOptions(int workerThreads, boolean gpu, double l1, double l2) {
  /** Checks the ranges. */
  public ReplicaOptions {
    checkArgument(workerThreads >= 1, "workerThreads: expected at least 1, got %s", workerThreads);
    checkScale("l1", l1);
    checkScale("l2", l2);
  }

  /** One thread per operation, no GPU, no regularization. */
  public static ReplicaOptions defaults() {
    return new ReplicaOptions(1, false, 0, 0);
  }

  private static void checkScale(String name, double scale) {
    checkArgument(
        scale >= 0 && Double.isFinite(scale), "%s: expected finite and >= 0, got %s", name, scale);
  }

  /**
   * What every TensorFlow session of the process is to be opened with. TensorFlow's pool of
   * operation threads belongs to the process, and the first session opened sizes it for good.
   */
  public ConfigProto sessionConfig() {
    ConfigProto.Builder config =
        ConfigProto.newBuilder()
            .setIntraOpParallelismThreads(workerThreads)
            // Operations run in the thread that calls, one after the other.
            .setInterOpParallelismThreads(-1);
    if (gpu) {
      GpuSettings.prepare();

      config
          .setAllowSoftPlacement(true)
          .setGpuOptions(GPUOptions.newBuilder().setAllowGrowth(true).setVisibleDeviceList("0"));
    } else {
      // The optimizer gains nothing on processors (measured), and costs time at the first run.
      config
          .putDeviceCount("GPU", 0)
          .setGraphOptions(
              GraphOptions.newBuilder()
                  .setRewriteOptions(RewriterConfig.newBuilder().setDisableMetaOptimizer(true)));
    }
    return config.build();
  }
}
