package dev.garrison.runner.config;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.stored.StoredData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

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

  /** The value of {@code --server} that leaves the file's cluster out. */
  public static final String NO_SERVER = "-";

  /** Each replaces the others: a parameter server's node has a cluster and plugins of its own. */
  static final ImmutableSet<String> HOSTING =
      ImmutableSet.of(HostFlags.CLIENT.name(), HostFlags.SERVER.name(), Flags.PLUGINS.name());

  private ConfigFile() {}

  /**
   * Adds the options of a file to those given directly.
   *
   * @param given options that override the file's; may include {@link #OPTION}, with a file name or
   *     JSON text
   * @throws UserException if the file cannot be read or has another format
   */
  public static OptionValues complete(OptionValues given) {
    return complete(given, UnaryOperator.identity());
  }

  /**
   * The same, with a change to the file's options.
   *
   * @param change applied before the given options override them
   */
  public static OptionValues complete(OptionValues given, UnaryOperator<OptionValues> change) {
    StoredData.refuseInNewRun(given);
    if (!given.has(OPTION)) {
      return given;
    }
    if (given.all(HostFlags.SERVER.name()).contains(NO_SERVER)) {
      return complete(
          given.without(Flags.names(HostFlags.SERVER)), file -> withoutCluster(change.apply(file)));
    }
    String source = given.text(OPTION).orElse("");
    Set<String> replaced = new HashSet<>();
    for (String option : given.given()) {
      // The file's arguments belong to the file's plugin, which this option replaces
      replaced.add(option + "-args");

      if (HOSTING.contains(option)) {
        replaced.addAll(HOSTING);
      }
    }
    Flags.all()
        .filter(option -> option.isGiven(given))
        .forEach(option -> replaced.addAll(Flags.names(option::excludes)));
    // The file's shorthands would override what is given
    String experiment =
        String.join(
                ",",
                Iterables.concat(
                    given.all(Flags.EXPERIMENT.name()), given.all(Flags.EXPERIMENT.argsName())))
            .replace('_', '-');
    Flags.SHORTHANDS.stream()
        .filter(key -> experiment.matches("(.*,)?" + key + "[:=].*"))
        .forEach(replaced::add);
    OptionValues file = change.apply(read(source, given));
    return (HostFlags.CHECKPOINT_DIR.isGiven(file) || HostFlags.CHECKPOINT_DIR.isGiven(given)
            ? file
            : RunOptions.anew(file))
        .without(replaced)
        .with(given.without(ImmutableSet.of(OPTION)));
  }

  private static OptionValues withoutCluster(OptionValues file) {
    return HostFlags.SERVER.isGiven(file) ? file.without(RunOptions.ELSEWHERE) : file;
  }

  private static OptionValues read(String source, OptionValues given) {
    UserJson file = json(source);
    try {
      JsonObject json = file.tree().getAsJsonObject();
      if (!json.has("identity") && !json.has(StoredFormat.KEY)) {
        OptionValues plain =
            RunOptions.check(OptionValues.of(FileSpellings.read(file.find(OPTIONS).orElse(file))));
        // Launchers hand a repeated run's options to its processes as JSON text.
        if (!UserJson.beginsAsObject(source)) {
          StoredData.refuseInNewRun(plain.with(given));
        }
        return plain;
      }
      // A saved run's options are repeated as that run took them
      SavedRun run =
          SavedRun.of(runFolder(source).orElse(Path.of("")).resolve(SavedRun.FILE), json)
              .orElseThrow();
      if (runFolder(source).isPresent()) {
        run.checkUnchanged();
      }
      OptionValues stored = RepeatedRun.options(run, given);
      return RunOptions.check(
          runFolder(source)
              .map(dir -> SchemaArgument.ofRepeatedRun(stored, dir, given))
              .orElse(stored));
    } catch (JsonParseException | IllegalStateException | ClassCastException e) {
      throw UserException.option(
              OPTION, source, "expected a JSON object of options, like {\"nb-workers\": 11}")
          .because(e);
    } catch (UserException e) {
      throw e.inOption(OPTION);
    }
  }

  /** Returns the folder of the run that the option names, or empty for other JSON. */
  public static Optional<Path> runFolder(String source) {
    return Optional.of(source)
        .filter(text -> !UserJson.beginsAsObject(text))
        .map(text -> OptionValues.path(OPTION, text))
        .map(path -> path.endsWith(SavedRun.FILE) ? path.resolveSibling("") : path)
        .filter(Files::isDirectory);
  }

  static boolean takesList(String option) {
    return option.endsWith("-args") || Flags.names(one -> one.takesSeveral()).contains(option);
  }

  private static UserJson json(String source) {
    Optional<Path> file =
        UserJson.beginsAsObject(source)
            ? Optional.empty()
            : Optional.of(OptionValues.path(OPTION, source));
    try {
      UserJson json =
          file.map(path ->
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

  /** Returns the same error with file, line and column, if its option comes from this file. */
  public static UserException locate(UserException error, OptionValues given) {
    // Neither JSON on the command line nor a pipe, which cannot be read again
    Optional<Path> file =
        given
            .text(OPTION)
            .filter(source -> !UserJson.beginsAsObject(source))
            .map(UserPath::parse)
            .filter(Files::isRegularFile);
    Optional<String> option = error.option().filter(name -> !given.has(name));
    if (file.isEmpty() || option.isEmpty()) {
      return error;
    }
    UserJson json = UserJson.read(file.get());
    String remedy = error.remedy().map(text -> text + "; ").orElse("");
    return json.find(OPTIONS).orElse(json).members().entrySet().stream()
        .filter(member -> FileSpellings.option(member.getKey()).equals(option.get()))
        .map(Map.Entry::getValue)
        .findFirst()
        .map(value -> error.withRemedy(remedy + value.located("see " + file.get())))
        .orElse(error);
  }
}
