package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.transport.InProcess;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/**
 * Decides where a parameter server keeps its rows. Whatever needs them as arrays keeps all of them
 * on the heap, while a device still computes the gradients.
 */
final class RowPlacement {
  private RowPlacement() {}

  /** Returns the space of the proposals, the momenta, the aggregate and the optimizer. */
  static RowSpace choose(TrainerParts parts, WorkerPlan plan, Codec codec) {
    RowSpace device = parts.replica().space();
    if (device.isHeap()) {
      return device;
    }
    Optional<String> obstacle = obstacle(parts, plan, codec);
    obstacle.ifPresent(cause ->
        LogManager.getLogger()
            .info(
                "the rows stay on the heap because of {}; the device computes only gradients",
                cause));
    return obstacle.isPresent() ? RowSpace.heap() : device;
  }

  private static Optional<String> obstacle(TrainerParts parts, WorkerPlan plan, Codec codec) {
    RunConfig config = parts.sending();
    WorkerSettings settings = plan.settings();
    if (!(parts.transport() instanceof InProcess) || config.isFederated()) {
      return Optional.of("nodes or sites");
    } else if (!(codec instanceof Float32)) {
      return Optional.of("--codec");
    } else if (config.arrivals().isPresent()) {
      return Optional.of("the asynchronous trainer");
    } else if (!config.behaviour().stepWait().isEndless()) {
      return Optional.of("--step-timeout");
    } else if (config.audit().isOn()) {
      return Optional.of("audits");
    } else if (!settings.batches().isEmpty() || !settings.code().isEmpty()) {
      return Optional.of("--assignment");

    } else if (!plan.update().worksOnRows()) {
      return Optional.of("the workers' stages");
    }
    return Optional.empty();
  }
}
