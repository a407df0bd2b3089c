package dev.garrison.compare.sweep.store;

import dev.garrison.compare.sweep.grid.GridOrigin;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

  /** Where the grid of a stored sweep is now; it may have been deleted. */
  public static Path findGrid(Path folder) {
    return GridLookup.find(folder);
  }

  /** Whether a grid differs from what a stored sweep ran. */
  public static boolean gridHasChanged(Path folder, Path grid) throws IOException {
    return GridLookup.hasChanged(folder, grid);
  }

  /** Reads what a sweep's folder has recorded of its grid. */
  static GridOrigin origin(Path folder) {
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
    if (Files.exists(folder.resolve(NAME))
        && Files.isRegularFile(file)
        && !GridLookup.accepts(folder, file)) {
      throw new UserException(
          "%s: has the sweep of %s; rename your file, or give another --dir"
              .formatted(folder, findGrid(folder)));
    }
  }
}
