package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The names of the files that a run writes into its folder. */
public final class RunFileNames {
  private static final Pattern NAMES =
      Pattern.compile(
          "run\\.json|metrics\\.csv|metrics-totals\\.json|workers\\.csv|nodes\\.csv|node-log\\.csv|disagreements\\.csv|eval|checkpoint|plots|proposals|report\\.html|events\\.out\\.tfevents\\..*"
              + "|plugin-notes\\.csv|source-findings\\.csv|proposal-stats\\.csv|ensemble-models\\.json|attack\\.json|status\\.json|sites\\.json|outcome\\.json|scores\\.json|classes\\.json|digests\\.json|model\\.pb|schema\\.json|\\.?model\\.ckpt-.*");

  private RunFileNames() {}

  /** Whether a run may have written a file, judging by its name. */
  public static boolean include(Path file) {
    return NAMES.matcher(file.getFileName().toString()).matches();
  }

  /**
   * Refuses an output file that would overwrite a run's records.
   *
   * @param option the option that names the file
   */
  public static void refuse(String option, Path file) {
    if (Files.isRegularFile(file) && (isRecord(file) || isRecord(real(file)))) {
      throw new UserException(
          "--%s %s: a run's records are there; name another file".formatted(option, file));
    }
  }

  private static boolean isRecord(Path file) {
    return include(file) && Files.exists(file.resolveSibling("run.json"));
  }

  private static Path real(Path file) {
    return UncheckedIo.get(() -> file.toFile().getCanonicalFile().toPath());
  }

  /**
   * The file that an option names, if the run can write it at its end without harm to any records.
   */
  static Optional<Path> output(OptionValues options, String option) {
    Optional<Path> output = options.path(option);
    if (output.isEmpty()) {
      return output;
    }
    Path file = output.get();
    OutputPlace.checkFile(option, file);
    refuse(option, file);
    Optional<Path> runDir =
        HostFlags.CHECKPOINT_DIR.get(options).map(dir -> dir.toAbsolutePath().normalize());
    if (include(file)
        && runDir.equals(Optional.of(file.toAbsolutePath().normalize().getParent()))) {
      throw UserException.option(
          option, file, "the run keeps its records there; name another file");
    }
    return output;
  }
}
