package dev.garrison.runner.training;

import dev.garrison.core.files.ScratchFolder;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.weights.StoredModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks the folder that a finished run finds in the place of its export. */
final class ExistingExport {
  private ExistingExport() {}

  /**
   * Refuses the folder unless it has the run's weights, so that no other model passes for this one.
   *
   * @param export writes the run's export to a new folder
   */
  static void check(Path dir, Consumer<Path> export, int threads) throws IOException {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    try (ScratchFolder scratch = ScratchFolder.in(temporary, "garrison-export-")) {
      Path own = scratch.resolve("model");
      export.accept(own);
      try (Stream<Path> files = Files.walk(own)) {
        for (Path file : files.toList()) {
          if (!hasSameWeights(file, dir.resolve(own.relativize(file)), threads)) {
            throw HostFlags.EXPORT_DIR.refusal(
                dir, "already exists, and does not hold this run's model; name a new folder");
          }
        }
      }
    }
  }

  /** Compares two files if they stand for weights. Others may differ between releases. */
  private static boolean hasSameWeights(Path own, Path other, int threads) throws IOException {
    if (own.endsWith(StoredModel.EXPORTED_GRAPH)) {
      return Files.isRegularFile(other)
          && Arrays.equals(
              StoredModel.read(own.getParent(), threads).values(),
              StoredModel.read(other.getParent(), threads).values());
    }
    return !own.endsWith("model.safetensors")
        || (Files.isRegularFile(other) && Files.mismatch(own, other) < 0);
  }
}
