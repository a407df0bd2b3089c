package dev.garrison.compare.sweep.store;

import dev.garrison.compare.sweep.grid.GridOrigin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds and recognizes the grid of a stored sweep, also in a copied or moved project. */
final class GridLookup {
  private GridLookup() {}

  /** Where the grid of a stored sweep is now; it may have been deleted. */
  static Path find(Path folder) {
    Path recorded = absolute(Path.of(SweepFile.read(folder).grid()));
    return Optional.ofNullable(SweepFile.origin(folder).relativeGrid())
        .map(path -> absolute(folder.resolve(path)))
        .filter(path -> Files.exists(path) || !Files.exists(recorded))
        .orElse(recorded);
  }

  /**
   * Whether a file may continue a stored sweep: its grid, a copy, or a deleted grid's successor.
   */
  static boolean accepts(Path folder, Path file) throws IOException {
    Path grid = find(folder);
    String hash = SweepFile.origin(folder).gridHash();
    return !Files.isRegularFile(grid)
        || Files.mismatch(grid, file) < 0
        || (hash == null ? wasCopiedWith(folder, file, grid) : hash.equals(GridOrigin.hash(file)));
  }

  /** Without a relative path, a copy shows by the original sweep at the same place by its grid. */
  private static boolean wasCopiedWith(Path folder, Path file, Path grid) throws IOException {
    Path original = grid.resolve(absolute(file).relativize(absolute(folder))).normalize();
    if (!Files.exists(original.resolve(SweepFile.NAME)) || Files.isSameFile(original, folder)) {
      return false;
    }
    SweepFile there = SweepFile.read(original);
    SweepFile here = SweepFile.read(folder);
    return there.grid().equals(here.grid()) && there.command().equals(here.command());
  }

  /** Whether a grid differs from what a stored sweep ran. Without a hash, the files' times tell. */
  static boolean hasChanged(Path folder, Path grid) throws IOException {
    if (!Files.isRegularFile(grid)) {
      return false;
    }
    String hash = SweepFile.origin(folder).gridHash();
    if (hash != null) {
      return !hash.equals(GridOrigin.hash(grid));
    }
    // Copying may have renewed the file's time
    Path original = find(folder);
    Path dated =
        Files.isRegularFile(original) && Files.mismatch(original, grid) < 0 ? original : grid;
    return dated.toFile().lastModified() > folder.resolve(SweepFile.NAME).toFile().lastModified();
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
