package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.Flags;
import java.util.Optional;

/**
 * Settings that affect the bits of the result, and the rule's number of threads, which does not.
 *
 * @param seed of every random choice
 * @param askedMomentum β in [0, 1), if given
 * @param l1 strength of L1 regularization, 0 for none
 * @param l2 strength of L2 regularization, 0 for none
 * @param workerThreads TensorFlow's threads per logical worker
 * @param aggregationThreads threads of the rule
 * @param trustedExamples number of examples for the server's own gradient, if the rule asks for one
 * @param workerClip maximum norm of a gradient, before the momentum; 0 for any
 */
public record ReproducibilityOptions(
    Seed seed,
    Optional<Float> askedMomentum,
    double l1,
    double l2,
    int workerThreads,
    int aggregationThreads,
    int trustedExamples,
    float workerClip) {

  static ReproducibilityOptions read(OptionValues options) {
    return new ReproducibilityOptions(
        RunConfig.seed(options),
        Flags.WORKER_MOMENTUM.find(options).map(Double::floatValue),
        Math.max(0, Flags.L1_REGULARIZE.get(options)),
        Math.max(0, Flags.L2_REGULARIZE.get(options)),
        Flags.WORKER_THREADS.get(options),
        Flags.AGGREGATION_THREADS.find(options).orElse(Runtime.getRuntime().availableProcessors()),
        Flags.TRUSTED_EXAMPLES.get(options),
        (float) Math.max(0, Flags.WORKER_CLIP.get(options)));
  }

  /**
   * The momentum β that the workers apply.
   *
   * @param optimizer its name
   * @param optimizers the worker momentum that the optimizer sets; 0 for none
   * @throws UserException if the user sets a momentum too
   */
  public float workerMomentum(String optimizer, float optimizers) {
    if (askedMomentum.isPresent() && optimizers > 0) {
      throw Flags.WORKER_MOMENTUM.refusal(
          "--optimizer %s sets it already, to %s; leave --worker-momentum out"
              .formatted(optimizer, optimizers));
    }
    return optimizers > 0 ? optimizers : askedMomentum.orElse(0f);
  }
}
