package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;

/**
 * The settings that count epochs rather than steps. The number of steps per epoch is known once the
 * data are loaded.
 *
 * @param last length of the run in epochs; 0 if it is given in steps
 * @param total whether that includes the epochs made before the run was resumed
 * @param evaluation epochs from one evaluation to the next; 0 if that is given in steps or seconds
 */
public record EpochOptions(int last, boolean total, int evaluation) {
  static EpochOptions read(OptionValues options) {
    return new EpochOptions(
        Flags.MAX_EPOCH.find(options).orElse(0),
        false,
        Flags.EVALUATION_EPOCH.find(options).orElse(0));
  }
}
