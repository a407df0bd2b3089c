package dev.garrison.experiments;

import dev.garrison.experiments.traits.WrappedModel;
import dev.garrison.experiments.tuning.Fallbacks;
import java.util.function.IntFunction;
import org.tensorflow.proto.ConfigProto;

/**
 * What the sessions of one model need to check their graphs.
 *
 * @param config of this process's sessions
 * @param probes by batch size
 */
record KernelChecks(ConfigProto config, IntFunction<Probe> probes, Fallbacks fallbacks) {
  /**
   * Whether a model needs them. Garrison's own tests check its nets, and GPUs do not use oneDNN.
   */
  static boolean areNeeded(Model model, ReplicaOptions options) {
    return !isBundled(model) && !(options.gpu() && Devices.gpuCount(options.workerThreads()) > 0);
  }

  private static boolean isBundled(Model model) {
    Class<?> origin = WrappedModel.originOf(model);
    return origin.getPackageName().equals(Model.class.getPackageName() + ".models");
  }
}
