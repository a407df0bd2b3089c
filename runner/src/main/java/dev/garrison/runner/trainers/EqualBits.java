package dev.garrison.runner.trainers;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Devices;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.ExactComparisons;
import dev.garrison.runner.options.HostFlags;

/** Keeps what compares gradients bit for bit off GPUs, whose kernels add in varying orders. */
final class EqualBits {
  private EqualBits() {}

  /** Refuses such a run if a GPU may compute for it. */
  static void check(PluginRegistry registry, RunConfig config) {
    if (config.behaviour().gpu() && mayHaveGpu(config)) {
      refuse(registry, config);
    }
  }

  /** Nodes may have GPUs where the server has none. */
  private static boolean mayHaveGpu(RunConfig config) {
    return config.cluster().isPresent() || Devices.gpuCount(config.numerics().workerThreads()) > 0;
  }

  /** Refuses a run that needs equal bits. */
  static void refuse(PluginRegistry registry, RunConfig config) {
    if (config.audit().isOn()) {
      throw refusal("--audit", "leave out one of the two");
    }
    if (ExactComparisons.decodes(registry, config.aggregator())) {
      throw refusal("decode", "compute on the CPU");
    }
    if (ExactComparisons.vote(registry, config.preAggregators())) {
      throw refusal("vote", "give vote,tolerance:0.001, or compute on the CPU");
    }
  }

  private static UserException refusal(String feature, String remedy) {
    return HostFlags.USE_GPU
        .refusal(
            "honest GPUs differ in their last bits, which " + feature + " would take for faults")
        .withRemedy(remedy);
  }
}
