package dev.garrison.tools.internal;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.experiments.internal.tensors.Tensors;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.options.internal.HostFlags;
import java.util.stream.Stream;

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

  /**
   * Refuses a command line that begins with a file or has {@code --label}.
   *
   * @deprecated Garrison's programs accept such command lines, through {@link ShortFormOptions}
   */
  @Deprecated
  public static void require(String... words) {
    Stream.concat(
            Stream.of(words).limit(1).filter(word -> !word.startsWith("-")),
            Stream.of(words).filter(word -> (word + "=").startsWith("--label=")))
        .findFirst()
        .ifPresent(
            word -> {
              throw new UserException(
                  "\"%s\": only garrison train takes FILE --label NAME; name the data in full, like --dataset csv,file:FILE,label:NAME"
                      .formatted(word));
            });
  }
}
