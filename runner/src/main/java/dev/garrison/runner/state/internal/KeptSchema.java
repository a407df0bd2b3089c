package dev.garrison.runner.state.internal;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.internal.SavedRun;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Has a run read a new table or new shards by the schema of the model that it continues. */
@Internal
public final class KeptSchema {
  private static final Logger LOG = LogManager.getLogger();
  private static final String ARGUMENT = "schema";

  private KeptSchema() {}

  /**
   * Builds a run's parts again, if they need the stored schema. If the data do not fit the stored
   * schema, or the user names another, they keep their own, and whoever loads the weights judges
   * the {@link SchemaChanges}.
   */
  public static TrainerParts parts(
      RunConfig config, TrainerParts own, Function<RunConfig, TrainerParts> build) {

    PluginSpec data = config.experiment();
    if (!Set.of("csv", "shards").contains(data.name()) || data.args().containsKey(ARGUMENT)) {
      return own;
    }
    Optional<Path> resumed =
        config
            .outputs()
            .runDir()
            .filter(
                dir ->
                    !config.outputs().isNew()
                        && !config.resuming().overwrite()
                        && Files.exists(dir.resolve("checkpoint")));
    Optional<Path> file =
        resumed
            .or(() -> config.options().path(InitialWeights.OPTION))
            .map(dir -> dir.resolve(Schema.FILE_NAME))
            .filter(Files::exists);
    if (file.isEmpty() || resumed.filter(dir -> hasSameData(dir, own)).isPresent()) {
      return own;
    }
    SchemaChanges changes = new SchemaChanges(Schema.read(file.get()), own.experiment().schema());
    if (changes.lines().isEmpty()) {
      return own;
    }
    TrainerParts kept = build.apply(with(config, data.set(ARGUMENT, file.get().toString())));
    try {
      // The short form leaves out rows with gross outliers, but not under a given schema
      if (kept.experiment().train().size() > own.experiment().train().size()
          && !changes.areHarmful()) {
        return own;
      }
    } catch (UserException e) {
      LOG.warn("the data cannot be read by {}: {}", file.get(), e.getMessage());
      return own;
    }
    LOG.warn(
        "the model keeps its schema, {}, and ignores how that of these data differs: {}",
        file.get(),
        String.join("; ", changes.lines()));
    return kept;
  }

  private static boolean hasSameData(Path dir, TrainerParts parts) {
    return SavedRun.findIntact(dir)
        .map(run -> run.identity().get("data"))
        .filter(parts.experiment().fingerprint().toJson()::equals)
        .isPresent();
  }

  private static RunConfig with(RunConfig config, PluginSpec data) {
    String option = Flags.EXPERIMENT.name();
    RunConfig changed =
        RunConfig.of(config.options().without(Set.of(option + "-args")).with(option, data))
            .writing(config.outputs());
    return config.epochs().total() ? changed.withEpochsInAll() : changed;
  }
}
