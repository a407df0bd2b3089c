package dev.garrison.experiments;

import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteDeviceList;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeviceListCount;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeviceListType;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_SessionListDevices;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_SetConfig;

import dev.garrison.core.NativeLibrary;
import dev.garrison.experiments.graphs.TensorAllocator;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.PointerScope;
import org.tensorflow.TensorFlow;
import org.tensorflow.internal.c_api.TF_DeviceList;
import org.tensorflow.internal.c_api.TF_Graph;
import org.tensorflow.internal.c_api.TF_Session;
import org.tensorflow.internal.c_api.TF_SessionOptions;
import org.tensorflow.internal.c_api.TF_Status;

/** What the TensorFlow in this process is and sees. */
public final class Devices {
  private Devices() {}

  /** TensorFlow's version, {@code 2.18.0}. */
  public static String tensorFlowVersion() {
    return TensorFlow.version();
  }

  /** Says why this process sees no GPU, and what to do. */
  public static String whyNoGpu() {
    return whyNoGpu(NativeLibrary.isGpuBuild());
  }

  static String whyNoGpu(boolean gpuBuild) {
    return gpuBuild
        ? "this is a build for GPUs, but CUDA is missing or finds no device; put CUDA 12 and cuDNN 9 on LD_LIBRARY_PATH, and see with TF_CPP_MAX_VLOG_LEVEL=3 which library is missing"
        : "this is a build for CPUs; GPUs need a clone that is built with mvn -Pgpu, see docs/install.md";
  }

  /**
   * Number of GPU devices TensorFlow can use; 0 with a build for CPUs.
   *
   * @param workerThreads as in every {@link ReplicaOptions} of the process, since asking opens a
   *     session: see {@link ReplicaOptions#sessionConfig}
   */
  public static int gpuCount(int workerThreads) {
    byte[] config = new ReplicaOptions(workerThreads, true, 0, 0).sessionConfig().toByteArray();
    TensorAllocator.initialize();
    // TensorFlow's public Java classes do not list devices; its C interface does.
    try (PointerScope scope = new PointerScope()) {
      TF_Status status = TF_Status.newStatus();
      TF_SessionOptions options = TF_SessionOptions.newSessionOptions();
      TF_SetConfig(options, new BytePointer(config), config.length, status);
      status.throwExceptionIfNotOK();
      TF_Session session = TF_Session.newSession(TF_Graph.newGraph(), options, status);
      status.throwExceptionIfNotOK();
      TF_DeviceList devices = TF_SessionListDevices(session, status);
      status.throwExceptionIfNotOK();
      try {
        return countGpus(devices, status);
      } finally {
        TF_DeleteDeviceList(devices);
      }
    }
  }

  private static int countGpus(TF_DeviceList devices, TF_Status status) {
    int count = 0;
    for (int i = 0; i < TF_DeviceListCount(devices); i++) {
      String type = TF_DeviceListType(devices, i, status).getString();
      status.throwExceptionIfNotOK();
      if (type.equals("GPU")) {
        count++;
      }
    }
    return count;
  }
}
