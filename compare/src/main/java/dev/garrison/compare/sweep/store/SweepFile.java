package dev.garrison.compare.sweep.store;

import dev.garrison.compare.sweep.grid.GridOrigin;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which runs belong to a sweep: its {@code sweep.json}.
 *
 * @param axes the keys that tell its cells apart
 * @param command that makes the sweep
 * @param grid the absolute path of its file
 */
public record SweepFile(
    String title,
    List<String> notes,
    String command,
    String grid,
    List<String> axes,
    List<Entry> entries) {
  /** The file's name. */
  public static final String NAME = "sweep.json";

  /**
   * One run of one cell.
   *
   * @param tuned the values that are tried, or were chosen
   * @param tuning whether it belongs to the first stage
   * @param key its folder's name; empty if it cannot be run
   * @param obstacle why not; else empty
   */
  public record Entry(
      Setting cell, Setting tuned, long seed, boolean tuning, String key, String obstacle) {}

  /** Reads the file in a sweep's folder. */
  public static SweepFile read(Path folder) {
    return JsonFiles.read(folder.resolve(NAME), SweepFile.class);
  }

  /** Writes it there, with what identifies its grid in a copy of the project. */
  public void write(Path folder, GridOrigin origin) throws IOException {
    JsonFiles.write(folder.resolve(NAME), origin, this);
  }

  /** Reads what a sweep's folder has recorded of its grid. */
  private static GridOrigin origin(Path folder) {
    return JsonFiles.read(folder.resolve(NAME), GridOrigin.class);
  }

  /**
   * Counts the finished runs that a folder's sweep would lose if this one replaced it.
   *
   * @return 0 unless another build wrote that sweep
   */
  public long supersededIn(Path folder) {
    Path file = folder.resolve(NAME);
    if (!Files.exists(file) || JsonFiles.isOfThisBuild(file)) {
      return 0;
    }
    Set<String> reused = entries.stream().map(Entry::key).collect(Collectors.toSet());
    RunStore store = RunStore.beside(folder);
    return read(folder).entries.stream()
        .map(Entry::key)
        .distinct()
        .filter(key -> !reused.contains(key) && store.run(key).isDone())
        .count();
  }

  /** Refuses a folder that has the sweep of another grid of the same name. */
  public static void checkOwner(Path folder, Path file) throws IOException {
    if (Files.exists(folder.resolve(NAME)) && Files.isRegularFile(file) && !accepts(folder, file)) {
      throw new UserException(
          "%s: has the sweep of %s; rename your file, or give another --dir"
              .formatted(folder, findGrid(folder)));
    }
  }

  /**
   * Where the grid of a stored sweep is now, also in a copied or moved project; it may have been
   * deleted.
   */
  public static Path findGrid(Path folder) {
    Path recorded = absolute(Path.of(read(folder).grid()));
    return Optional.ofNullable(origin(folder).relativeGrid())
        .map(path -> absolute(folder.resolve(path)))
        .filter(path -> Files.exists(path) || !Files.exists(recorded))
        .orElse(recorded);
  }

  /**
   * Whether a file may continue a stored sweep: its grid, a copy, or a deleted grid's successor.
   */
  private static boolean accepts(Path folder, Path file) throws IOException {
    Path grid = findGrid(folder);
    String hash = origin(folder).gridHash();
    return !Files.isRegularFile(grid)
        || Files.mismatch(grid, file) < 0
        || (hash == null ? wasCopiedWith(folder, file, grid) : hash.equals(GridOrigin.hash(file)));
  }

  /** Without a relative path, a copy shows by the original sweep at the same place by its grid. */
  private static boolean wasCopiedWith(Path folder, Path file, Path grid) throws IOException {
    Path original = grid.resolve(absolute(file).relativize(absolute(folder))).normalize();
    if (!Files.exists(original.resolve(NAME)) || Files.isSameFile(original, folder)) {
      return false;
    }
    SweepFile there = read(original);
    SweepFile here = read(folder);
    return there.grid().equals(here.grid()) && there.command().equals(here.command());
  }

  /** Whether a grid differs from what a stored sweep ran. Without a hash, the files' times tell. */
  public static boolean gridHasChanged(Path folder, Path grid) throws IOException {
    if (!Files.isRegularFile(grid)) {
      return false;
    }
    String hash = origin(folder).gridHash();
    if (hash != null) {
      return !hash.equals(GridOrigin.hash(grid));
    }
    // Copying may have renewed the file's time
    Path original = findGrid(folder);
    Path dated =
        Files.isRegularFile(original) && Files.mismatch(original, grid) < 0 ? original : grid;
    return dated.toFile().lastModified() > folder.resolve(NAME).toFile().lastModified();
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
