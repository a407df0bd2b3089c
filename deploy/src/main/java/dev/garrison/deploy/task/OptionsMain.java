package dev.garrison.deploy.task;

import dev.garrison.core.OptionValues;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Program;
import dev.garrison.core.internal.Internal;
import dev.garrison.deploy.PluginNames;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.internal.ConsoleLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** Checks a run's options for Spark's estimators, before these spend a pass over their table. */
@Internal
public final class OptionsMain {
  static {
    ConsoleLog.select();
  }

  private OptionsMain() {}

  /**
   * Writes the options as JSON under their full names, and ends the process with its status.
   *
   * @param words {@code options FILE OPTION...}
   */
  public static void main(String[] words) {
    System.exit(
        Program.<RuntimeException>run(
            () -> {
              OptionValues run =
                  TaskRequest.read(
                          Arguments.parse(
                              Request.options(), Arrays.copyOfRange(words, 2, words.length)),
                          Map.of("GARRISON_RANK", "0", "GARRISON_SIZE", "2"))
                      .run();
              PluginNames.check(run);
              Files.writeString(Path.of(words[1]), run.toJson().toString());
              return 0;
            }));
  }
}
