package dev.garrison.runner.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.runner.internal.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A run's options in JSON, an object with a property for each: {@code {"aggregator": "median",
 * "nb-workers": 11}}. {@code run.json} has them too, in its property {@code options}, so that the
 * run can be repeated.
 */
public final class ConfigFile {
  /** The option that names the file. */
  public static final String OPTION = "config";

  /** The property of {@code run.json}. */
  public static final String OPTIONS = "options";

  /** Options that exclude each other: those of one set specify the same thing in different ways. */
  private static final ImmutableList<ImmutableSet<String>> ALTERNATIVES =
      ImmutableList.of(
          ImmutableSet.of("max-step", "max-steps", "max-epoch", "until-step"),
          ImmutableSet.of("evaluation-delta", "evaluation-epoch"),
          ImmutableSet.of("credentials", "insecure"),
          // A parameter server's node has a cluster and plugins of its own
          ImmutableSet.of("client", "server", "plugins"),
          ImmutableSet.of("server", "peers"));

  private ConfigFile() {}

  /**
   * Adds the options of a file to those given directly.
   *
   * @param given options that override the file's; may include {@link #OPTION}, with a file name or
   *     JSON text
   * @throws UserException if the file cannot be read or has another format
   */
  public static OptionValues complete(OptionValues given) {
    if (!given.has(OPTION)) {
      return given;
    }
    String source = given.text(OPTION).orElse("");
    Set<String> replaced = new HashSet<>();
    for (String option : given.given()) {
      // The file's arguments belong to the file's plugin, which this option replaces
      replaced.add(option + "-args");

      ALTERNATIVES.stream().filter(others -> others.contains(option)).forEach(replaced::addAll);
    }
    // The file's shorthands would override what is given
    String experiment =
        String.join(",", Iterables.concat(given.all("experiment"), given.all("experiment-args")))
            .replace('_', '-');
    Stream.of("model", "batch-size", "partition")
        .filter(key -> experiment.matches("(.*,)?" + key + "[:=].*"))
        .forEach(replaced::add);
    OptionValues file = read(source, given);
    return (file.has("checkpoint-dir") || given.has("checkpoint-dir")
            ? file
            : RunOptions.anew(file))
        .without(replaced)
        .with(given.without(ImmutableSet.of(OPTION)));
  }

  private static OptionValues read(String source, OptionValues given) {
    String text = source.strip().startsWith("{") ? source : text(source);
    try {
      JsonObject json = JsonParser.parseString(text).getAsJsonObject();
      return RunOptions.check(
          SavedRun.of(Path.of(SavedRun.FILE), json)
              .map(run -> RepeatedRun.options(run, given))
              .orElseGet(() -> OptionValues.of(json)));
    } catch (JsonParseException | IllegalStateException | ClassCastException e) {
      throw UserException.option(
              OPTION, source, "expected a JSON object of options, like {\"nb-workers\": 11}")
          .because(e);
    } catch (UserException e) {
      throw e.inOption(OPTION);
    }
  }

  private static String text(String file) {
    try {
      Path path = OptionValues.path(OPTION, file);
      return Files.readString(
          Files.isRegularFile(path.resolve("run.json")) ? path.resolve("run.json") : path);
    } catch (IOException e) {
      throw UserException.option(OPTION, file, "cannot be read: " + Reason.of(e)).because(e);
    }
  }
}
