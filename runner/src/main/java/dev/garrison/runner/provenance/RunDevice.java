package dev.garrison.runner.provenance;

import com.google.gson.JsonObject;
import dev.garrison.experiments.Devices;
import dev.garrison.experiments.NvidiaDriver;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.process.Processor;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Names what a run's process computes on. A cluster's nodes name their own devices. */
public final class RunDevice {
  private static final Logger LOG = LogManager.getLogger();

  private RunDevice() {}

  /** The card's name; empty for the processor. */
  public static Optional<String> gpu(RunConfig config) {
    return config.behaviour().gpu()
        ? Devices.gpuName(config.numerics().workerThreads())
        : Optional.empty();
  }

  /** The device of a run in this process. */
  private static String name(RunConfig config) {
    return gpu(config).orElseGet(() -> processor(Processor.describe()));
  }

  /** The device in a {@code run.json}'s description of its machine; early releases name none. */
  public static Optional<String> name(JsonObject machine) {
    if (machine.has("gpu")) {
      return Optional.of(machine.get("gpu").getAsString());
    }
    return Optional.ofNullable(machine.get("processor")).map(text -> processor(text.getAsString()));
  }

  private static String processor(String description) {
    return "the processor (" + description + ")";
  }

  /** Logs the device of a run with {@code --use-gpu}, and why that is no GPU. */
  public static void announce(RunConfig config) {
    if (!config.behaviour().gpu()) {
      return;
    }
    Optional<String> card = gpu(config);
    boolean server = config.cluster().isPresent();
    LOG.info("device: {}{}", name(config), server ? ", for the server" : "");
    // A cluster's server needs no card
    if (card.isEmpty() && (!server || NvidiaDriver.firstCard().isPresent())) {
      LOG.warn("--use-gpu: computing on the CPU: {}", Devices.whyNoGpu());
    }
  }
}
