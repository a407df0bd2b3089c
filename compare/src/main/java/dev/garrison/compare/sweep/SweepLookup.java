package dev.garrison.compare.sweep;

import com.google.common.base.Joiner;
import com.google.common.io.MoreFiles;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds the stored sweep that a query names by its folder, its grid or its exact name. */
final class SweepLookup {
  private SweepLookup() {}

  /**
   * Returns the sweep's folder, and warns if its grid has changed.
   *
   * @throws UserException with the sweeps that exist, if there is no such sweep
   */
  static Path folder(Arguments arguments, Path given) throws IOException {
    Path folder =
        Files.isDirectory(given)
            ? given
            : Files.exists(given)
                ? SweepOptions.folder(arguments, given, false)
                : ofMissing(arguments, given);
    if (!hasSweep(folder)) {
      throw new UserException(
          folder
              + ": has no sweep; run it first, give its --dir, or name the folder of its report"
              + existing(arguments, folder));
    }
    Path grid = Files.isRegularFile(given) ? given : SweepFile.findGrid(folder);
    if (SweepFile.gridHasChanged(folder, grid)) {
      System.err.printf(
          "warn: the grid has changed since its sweep; these are the earlier grid's results, not those of %s%n",
          grid);
    }
    return folder;
  }

  /** A path that does not exist may still be a sweep's name, or the very grid that it recorded. */
  private static Path ofMissing(Arguments arguments, Path given) throws IOException {
    boolean bare = given.getParent() == null;
    Path named =
        SweepOptions.DIR
            .get(arguments)
            .resolve(given + (SweepOptions.QUICK.isGiven(arguments) ? "-quick" : ""));
    if (bare && hasSweep(named)) {
      return named;
    }
    Path folder = SweepOptions.folder(arguments, given, false);
    if (hasSweep(folder)) {
      Path grid = SweepFile.findGrid(folder);
      if (grid.endsWith(bare ? given : given.toAbsolutePath().normalize())) {
        System.err.printf(
            "note: %s: no such file; reading %s, the sweep of %s%n", given, folder, grid);
        return folder;
      }
    }
    throw new UserException(
        given
            + ": no such file or folder; name a grid or a sweep's folder"
            + existing(arguments, given));
  }

  private static String existing(Arguments arguments, Path wanted) throws IOException {
    for (Path root : List.of(wanted.resolveSibling("."), SweepOptions.DIR.get(arguments))) {
      List<Path> sweeps =
          Files.isDirectory(root)
              ? MoreFiles.listFiles(root).stream()
                  .filter(SweepLookup::hasSweep)
                  .map(Path::normalize)
                  .sorted()
                  .toList()
              : List.of();
      if (!sweeps.isEmpty()) {
        return "; there are: " + Joiner.on(", ").join(sweeps);
      }
    }
    return "";
  }

  private static boolean hasSweep(Path folder) {
    return Files.exists(folder.resolve(SweepFile.NAME));
  }
}
