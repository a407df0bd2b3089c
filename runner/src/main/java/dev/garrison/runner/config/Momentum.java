package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;

/**
 * The momentum that each worker keeps.
 *
 * @param beta β in [0, 1); 0 for none
 * @param isGiven whether {@code --worker-momentum} says so, and not the optimizer or the default
 * @param looksAhead whether workers send Nesterov's look-ahead
 * @param flushes whether they set tiny values to 0
 */
public record Momentum(float beta, boolean isGiven, boolean looksAhead, boolean flushes) {
  static Momentum read(OptionValues options) {
    return new Momentum(
        Flags.WORKER_MOMENTUM.get(options).floatValue(),
        Flags.WORKER_MOMENTUM.isGiven(options),
        Flags.LOOK_AHEAD.unusual(options).isPresent(),
        Flags.FLUSH_MOMENTUM.isGiven(options));
  }

  /** Takes the β that an optimizer sets for the workers, unless that is 0. */
  Momentum setBy(String optimizer, float its) {
    if (its == 0) {
      return this;
    } else if (isGiven) {
      throw Flags.WORKER_MOMENTUM.refusal(
          "--optimizer %s sets it already, to %s; leave --worker-momentum out"
              .formatted(optimizer, its));
    }
    return new Momentum(its, false, looksAhead, flushes);
  }
}
