package dev.garrison.compare.sweep.grid;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dev.garrison.core.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a sweep records of its grid's file, so that a copied or moved project still knows it. Both
 * values are null if they were not recorded.
 *
 * @param relativeGrid the file's path from the sweep's folder
 * @param gridHash the SHA-256 of its contents
 */
public record GridOrigin(@Json.Default String relativeGrid, @Json.Default String gridHash) {
  /** Describes a grid as it is now. A pipe has no lasting place and cannot be read again. */
  public static GridOrigin of(Path folder, Path grid) throws IOException {
    return Files.isRegularFile(grid)
        ? new GridOrigin(absolute(folder).relativize(absolute(grid)).toString(), hash(grid))
        : new GridOrigin(null, null);
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /** The SHA-256 of a file. */
  public static String hash(Path file) throws IOException {
    return MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString();
  }
}
