package dev.garrison.experiments;

import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteDeviceList;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeviceListCount;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeviceListType;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_SessionListDevices;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_SetConfig;

import dev.garrison.core.NativeLibrary;
import dev.garrison.experiments.graphs.TensorAllocator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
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

  /**
   * The name of the card that this process computes on under {@code --use-gpu}, if there is one.
   *
   * @param workerThreads as for {@link #gpuCount}
   */
  public static Optional<String> gpuName(int workerThreads) {
    return gpuCount(workerThreads) > 0 ? NvidiaDriver.firstCard() : Optional.empty();
  }

  /** Says why this process sees no GPU, and what to do. */
  public static String whyNoGpu() {
    // A host that a deployer has sent the programs to does not have them on its PATH
    Path home = Path.of(System.getProperty("garrison.home", ""));
    boolean unpacked =
        Files.exists(home.resolve("SHA256SUMS")) && Files.exists(home.resolve("lib"));
    return whyNoGpu(
        NvidiaDriver.firstCard(),
        NativeLibrary.gpuFolder(),
        unpacked ? home.resolve("bin/garrison").toString() : "garrison");
  }

  static String whyNoGpu(Optional<String> card, Optional<Path> libraries, String program) {
    if (card.isEmpty()) {
      return "this machine shows no NVIDIA card, or lacks its driver";
    }
    if (libraries.isEmpty()) {
      return "TensorFlow can use the %s only on Linux x86-64, with the libraries of docs/gpus.md"
          .formatted(card.get());
    }
    if (Files.isDirectory(libraries.get())) {
      return "TensorFlow cannot use the %s with the libraries in %s; TF_CPP_MIN_LOG_LEVEL=0 TF_CPP_MAX_VLOG_LEVEL=1 shows why"
          .formatted(card.get(), libraries.get());
    }
    return "the libraries for the %s are missing; run \"%s gpu install\" on this machine"
        .formatted(card.get(), program);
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
