package dev.garrison.runner.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.StoredFormat;
import dev.garrison.core.internal.UserJson;
import dev.garrison.runner.internal.SavedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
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
    UserJson file = json(source);
    try {
      JsonObject json = file.tree().getAsJsonObject();
      // A saved run's options are repeated as that run took them
      if (!json.has("identity") && !json.has(StoredFormat.KEY)) {
        file.find(OPTIONS).orElse(file).members().forEach(ConfigFile::check);
      }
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

  private static void check(String option, UserJson value) {
    JsonObject alone = new JsonObject();
    alone.add(option, value.tree());
    try {
      OptionValues read = RunOptions.check(OptionValues.of(alone));
      if (!read.has(option) || takesList(option)) {
        return;
      }
      if (read.all(option).size() > 1) {
        throw UserException.option(option, "expected one value, got " + value)
            .withRemedy("garrison sweep (bin/sweep) makes a run for each");
      }
      if (read.all(option).isEmpty() && !Switches.includes(option)) {
        throw UserException.option(option, "is not a switch; expected a value, got " + value);
      }
    } catch (UserException e) {
      throw new UserException(value.located(e.getMessage()), e);
    }
  }

  static boolean takesList(String option) {
    return option.matches("pre-aggregators|plugins|.*-args");
  }

  private static UserJson json(String source) {
    Optional<Path> file =
        UserJson.beginsAsObject(source)
            ? Optional.empty()
            : Optional.of(OptionValues.path(OPTION, source));
    try {
      UserJson json =
          file.map(
                  path ->
                      Files.isRegularFile(path.resolve(SavedRun.FILE))
                          ? path.resolve(SavedRun.FILE)
                          : path)
              .map(UserJson::read)
              .orElseGet(() -> UserJson.parse(Escape.excerpt(source), source));
      if (!json.isObject()) {
        throw json.expected("a JSON object of options, like {\"nb-workers\": 11}");
      }
      return json;
    } catch (UserException e) {
      throw new UserException("--" + OPTION + " " + e.getMessage(), e);
    }
  }
}
