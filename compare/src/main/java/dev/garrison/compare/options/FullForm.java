package dev.garrison.compare.options;

import dev.garrison.core.OptionValues;
import dev.garrison.experiments.tensors.Tensors;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;

/**
 * Guides those who try the short form or the sites of {@code garrison train} on another command.
 */
public final class FullForm {
  private FullForm() {}

  /** Sends those who bring a real federation's options to what can simulate it. */
  public static void requireLocalData(String command, OptionValues options) {
    if (Flags.EXPERIMENT.get(options).name().equals(Tensors.NAME)) {
      throw Flags.EXPERIMENT.refusal(
          "tensors has no code to train with; in Python, call garrison.%s(model, datasets, loss, ...), see docs/simulation.md"
              .formatted(command));
    }
    HostFlags.SITES.refuseIfGiven(
        options,
        command
            + " cannot make real sites attack; give --schema and --site-data in place of --sites and --listen");
  }
}
