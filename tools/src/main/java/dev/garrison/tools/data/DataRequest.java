package dev.garrison.tools.data;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.config.RunConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What one {@code bin/data} command line asks for.
 *
 * @param experiment whose data it is about
 * @param check whether to read every example
 * @param schema where to write the schema
 * @param plugins jars and class folders
 */
record DataRequest(
    PluginSpec experiment, boolean check, Optional<Path> schema, ImmutableList<Path> plugins) {
  private static final String NAME = "NAME";

  /**
   * Reads a command line.
   *
   * @return empty if it asks for help
   * @throws UserException naming the word and what was expected
   */
  static Optional<DataRequest> parse(String... words) {
    Arguments arguments = Arguments.parse(DataOptions.all(), List.of(NAME), words);
    if (arguments.has("help")) {
      return Optional.empty();
    }
    String name =
        arguments.operand(0, NAME, "say which data, like mnist; bin/runner --list shows all");
    return Optional.of(
        new DataRequest(
            PluginSpec.parse(name),
            arguments.has("check"),
            arguments.path("write-schema"),
            RunConfig.plugins(arguments)));
  }
}
