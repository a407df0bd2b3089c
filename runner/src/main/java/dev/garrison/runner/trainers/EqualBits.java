package dev.garrison.runner.trainers;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.ExactComparisons;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.transport.Tensorflow;
import dev.garrison.runner.transport.Transport;

/**
 * Keeps what compares gradients bit for bit off the GPUs of TensorFlow's own servers. Their kernels
 * add in varying orders, unlike those that Garrison's processes choose.
 */
final class EqualBits {
  private EqualBits() {}

  /** Refuses such a run if those servers may compute on GPUs. */
  static void check(PluginRegistry registry, RunConfig config) {
    if (!config.behaviour().gpu()
        || registry.describe(Transport.KIND, config.transport().name()).type()
            != Tensorflow.class) {
      return;
    }
    if (config.audit().isOn()) {
      throw refusal("--audit", "take another --transport");
    }
    if (ExactComparisons.decodes(registry, config.aggregator())) {
      throw refusal("decode", "take another --transport");
    }
    if (ExactComparisons.vote(registry, config.preAggregators())) {
      throw refusal("vote", "give vote,tolerance:0.001, or take another --transport");
    }
  }

  private static UserException refusal(String feature, String remedy) {
    return HostFlags.USE_GPU
        .refusal(
            "the GPUs of TensorFlow's own servers differ in their last bits, which "
                + feature
                + " would take for faults")
        .withRemedy(remedy);
  }
}
