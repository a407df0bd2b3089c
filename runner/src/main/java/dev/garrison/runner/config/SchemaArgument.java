package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.files.FileDigests;
import dev.garrison.experiments.bundled.Csv;
import dev.garrison.experiments.bundled.JavaData;
import dev.garrison.experiments.bundled.Shards;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads and replaces the argument {@code schema} of a run on a table or on shards. */
public final class SchemaArgument {
  private static final String NAME = "schema";

  private SchemaArgument() {}

  /** Returns whether the run reads a table, shards or a program's arrays. */
  public static boolean appliesTo(OptionValues options) {
    return Flags.EXPERIMENT.get(options).isOneOf(Csv.class, Shards.class, JavaData.class);
  }

  /** Returns the file that the argument names, or empty if it is not given. */
  public static Optional<Path> get(OptionValues options) {
    return Optional.ofNullable(Flags.EXPERIMENT.get(options).args().get(NAME))
        .filter(file -> appliesTo(options))
        .map(file -> OptionValues.path(Flags.EXPERIMENT.name(), file));
  }

  /** Returns the same for a configuration. */
  public static Optional<Path> get(RunConfig config) {
    return get(config.options());
  }

  /** Returns whether a run reads a table, shards or a program's arrays. */
  public static boolean appliesTo(RunConfig config) {
    return appliesTo(config.options());
  }

  /** Returns a configuration that reads its data by a file's schema. */
  public static RunConfig set(RunConfig config, Path file) {
    return withData(config, config.experiment().set(NAME, file.toString()));
  }

  /** Returns options that read their data by a file's schema. */
  public static OptionValues set(OptionValues options, Path file) {
    return withData(options, Flags.EXPERIMENT.get(options).set(NAME, file.toString()));
  }

  /** Returns a configuration whose data have their own schema. */
  public static RunConfig remove(RunConfig config) {
    return withData(config, config.experiment().without(Set.of(NAME)));
  }

  /**
   * Points a stored run's options to the schema in its folder, unless its data alone decided it.
   * The file that it named may have changed, and releases differ in what {@code --init-from} does.
   */
  public static OptionValues ofStoredRun(OptionValues stored, Path dir) {
    Path file = dir.resolve(Schema.FILE_NAME);
    if (appliesTo(stored)
        && (get(stored).isPresent() || HostFlags.INIT_FROM.isGiven(stored))
        && !get(stored).equals(Optional.of(Path.of("unset")))
        && Files.exists(file)) {
      FileDigests.check(dir, List.of(Schema.FILE_NAME));
      return set(stored, file);
    }
    return stored;
  }

  /**
   * Like {@link #ofStoredRun}, for {@code --from}. The user's own file and that of the initial
   * weights stay, since they may have been changed on purpose.
   *
   * @param given the options beside {@code --from}
   */
  static OptionValues ofRepeatedRun(OptionValues stored, Path dir, OptionValues given) {
    if (given.has(Flags.EXPERIMENT.argsName())
        || HostFlags.INIT_FROM.isGiven(given)
        // A server on another machine does not have this folder
        || HostFlags.CLIENT.isGiven(stored.with(given))) {
      return stored;
    }
    Optional<Path> initial =
        HostFlags.INIT_FROM.get(stored).map(model -> model.resolve(Schema.FILE_NAME));
    Optional<Path> named = get(stored).filter(Files::exists);
    return named.isPresent() && (named.equals(initial) || runOf(named.get()).isEmpty())
        ? stored
        : ofStoredRun(stored, dir);
  }

  /** Returns the run whose own schema a file is, or empty for any other file. */
  public static Optional<SavedRun> runOf(Path file) {
    return file.endsWith(Schema.FILE_NAME)
        ? SavedRun.findIntact(file.toAbsolutePath().getParent())
        : Optional.empty();
  }

  private static OptionValues withData(OptionValues options, PluginSpec data) {
    return options.without(Set.of(Flags.EXPERIMENT.argsName())).with(Flags.EXPERIMENT.name(), data);
  }

  private static RunConfig withData(RunConfig config, PluginSpec data) {
    return config.withOptions(withData(config.options(), data));
  }
}
