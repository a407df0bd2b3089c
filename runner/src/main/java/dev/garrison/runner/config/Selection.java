package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.RunOption;

/**
 * How a run chooses among its models by their validation losses.
 *
 * @param patience the steps without a lower loss after which it stops; 0 for never
 * @param delta the steps between two validations
 * @param keepsBest whether its result is the best model, and not the last
 */
public record Selection(int patience, int delta, boolean keepsBest) {
  /** Reads it from options that need not be complete. */
  public static Selection read(OptionValues options) {
    return new Selection(
        Flags.EARLY_STOPPING.get(options),
        Flags.VALIDATION_DELTA.get(options),
        Flags.KEEP_BEST.isGiven(options));
  }

  /** Returns whether the run needs validation losses. */
  public boolean isOn() {
    return patience > 0 || keepsBest;
  }

  /** Returns the option that asks for them, for messages. */
  public RunOption<?> option() {
    return patience > 0 ? Flags.EARLY_STOPPING : Flags.KEEP_BEST;
  }
}
