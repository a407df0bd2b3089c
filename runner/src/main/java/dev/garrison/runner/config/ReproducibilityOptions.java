package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.Seed;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.OneDnn;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.stored.OneDnnSetting;

/**
 * Settings that affect the bits of the result, and the rule's number of threads, which does not.
 *
 * @param seed of every random choice
 * @param l1 strength of L1 regularization, 0 for none
 * @param l2 strength of L2 regularization, 0 for none
 * @param workerThreads TensorFlow's threads per logical worker
 * @param aggregationThreads threads of the rule
 * @param trustedExamples number of examples for the server's own gradient, if the rule asks for one
 * @param workerClip maximum norm of a gradient, before the momentum; 0 for any
 * @param oneDnn the kernels that compute gradients
 */
public record ReproducibilityOptions(
    Seed seed,
    double l1,
    double l2,
    int workerThreads,
    int aggregationThreads,
    int trustedExamples,
    float workerClip,
    @Internal OneDnn oneDnn) {

  static ReproducibilityOptions read(OptionValues options) {
    return new ReproducibilityOptions(
        RunConfig.seed(options),
        Math.max(0, Flags.L1_REGULARIZE.get(options)),
        Math.max(0, Flags.L2_REGULARIZE.get(options)),
        Flags.WORKER_THREADS.get(options),
        Flags.AGGREGATION_THREADS.find(options).orElse(Runtime.getRuntime().availableProcessors()),
        Flags.TRUSTED_EXAMPLES.get(options),
        (float) Math.max(0, Flags.WORKER_CLIP.get(options)),
        OneDnnSetting.of(options));
  }
}
