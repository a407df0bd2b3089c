package dev.garrison.runner.shortform;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.stored.FallbackFile;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Derives the command that trains without text from the user's. It runs in this process, and writes
 * only into subfolders.
 *
 * @param runDir the folder of the run with text
 * @param exportDir that run's export
 */
record FallbackCommand(Optional<Path> runDir, Optional<Path> exportDir) {
  /** Returns the command that repeats the second run of the run which {@code --from} names. */
  Optional<OptionValues> repeating(OptionValues typed) {
    Optional<Path> stored =
        typed
            .text(ConfigFile.OPTION)
            .flatMap(ConfigFile::runFolder)
            .flatMap(FallbackFile::folderIn);
    return stored.map(dir -> adapt(typed).with(ConfigFile.OPTION, dir));
  }

  OptionValues adapt(OptionValues given) {
    OptionValues options =
        given
            .without(droppedOptions(given))
            .with(
                HostFlags.CHECKPOINT_DIR.name(),
                runDir.map(FallbackCommand::subfolder).orElse("-"));
    if (exportDir.isPresent()) {
      options = options.with(HostFlags.EXPORT_DIR.name(), subfolder(exportDir.get()));
    }
    Optional<Path> weights = HostFlags.INIT_FROM.get(given).flatMap(FallbackFile::folderIn);
    return weights.isPresent() ? options.with(HostFlags.INIT_FROM.name(), weights.get()) : options;
  }

  private static String subfolder(Path dir) {
    return dir.resolve(FallbackFile.FOLDER).toString();
  }

  private static Set<String> droppedOptions(OptionValues given) {
    Set<String> dropped =
        new HashSet<>(
            Flags.in(Scope.FILES, Scope.PLACEMENT, Scope.LAUNCH, Scope.RECORDING, Scope.DEADLINE));
    dropped.add(HostFlags.INIT_FROM.name());
    if (Flags.PLUGINS.isGiven(given)) {
      // The user's code may write files, which a second run would replace
      dropped.add(Flags.PLUGINS.name());
      dropped.addAll(Flags.in(Scope.RESULT, Scope.RESOLVED));
      dropped.removeAll(
          Flags.names(
              Flags.EXPERIMENT,
              Flags.SOURCE,
              Flags.NB_WORKERS,
              Flags.NB_DECL_BYZ_WORKERS,
              Flags.SEED));
    }
    dropped.removeAll(Flags.names(HostFlags.OVERWRITE, HostFlags.RESUME_WITH_CHANGES));
    return dropped;
  }
}
