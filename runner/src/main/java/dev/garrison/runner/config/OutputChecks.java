package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.stored.FallbackFile;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Compares each output of a run with the files that the run reads. */
public final class OutputChecks {
  private OutputChecks() {}

  /** Refuses a run that would replace, delete or append to one of its inputs. */
  public static void check(OptionValues options) {
    check(options, List.of());
  }

  /** The same for a run whose data come from files that its options do not name. */
  public static void check(OptionValues options, List<Path> furtherInputs) {
    CommandInputs inputs = CommandInputs.ofRun(options);
    furtherInputs.forEach(inputs::add);
    for (String option :
        List.of(
            HostFlags.PREDICTIONS.name(),
            HostFlags.EVALUATION_FILE.name(),
            HostFlags.TRACE.name(),
            HostFlags.STDOUT_TO.name(),
            HostFlags.STDERR_TO.name())) {
      if (!options.all(option).isEmpty()) {
        options.path(option).ifPresent(file -> inputs.checkNotRead(option, file));
      }
    }
    Optional<Path> dir = HostFlags.CHECKPOINT_DIR.get(options);
    // A run that resumes reads and continues its own files.
    if (dir.isPresent()
        && (HostFlags.OVERWRITE.isGiven(options)
            || !Files.exists(dir.get().resolve(SavedRun.FILE)))) {
      inputs.checkFolder(
          HostFlags.CHECKPOINT_DIR.name(),
          dir.get(),
          entry -> RunFileNames.include(entry) || entry.endsWith(FallbackFile.FOLDER));
    }
  }
}
