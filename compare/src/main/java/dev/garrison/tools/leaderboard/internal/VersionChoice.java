package dev.garrison.tools.leaderboard.internal;

import dev.garrison.core.UserException;
import dev.garrison.experiments.datasets.MnistFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Chooses the version of the benchmark. The latest is the default, except where a command of 0.7.0
 * would then fail, or overwrite its earlier results.
 */
final class VersionChoice {
  private VersionChoice() {}

  static int of(LeaderboardOptions options) {
    return of(options, () -> MnistFiles.ofFashion().load(Optional.empty()));
  }

  /**
   * Returns the version for a command.
   *
   * @param loadFashion throws a {@link UserException} if Fashion-MNIST cannot be had
   */
  static int of(LeaderboardOptions options, Runnable loadFashion) {
    OptionalInt asked = options.benchmark();
    OptionalInt stored = storedIn(options.folder());
    if (asked.isPresent() && stored.isPresent() && !asked.equals(stored)) {
      throw UserException.option(
          "results",
          "%s has runs of version %d; name a new folder"
              .formatted(options.folder(), stored.getAsInt()));
    }
    boolean isOpen = asked.isEmpty() && stored.isEmpty();
    int version = asked.orElse(stored.orElse(Protocol.VERSION));
    if (version == Benchmark.VERSION) {
      if (asked.isEmpty()) {
        warnOfVersionOne(options.folder() + " has its runs", "name a new folder with --results");
      }
      return version;
    }
    try {
      loadFashion.run();
      return version;
    } catch (UserException missing) {
      if (!isOpen) {
        throw missing;
      }
      warnOfVersionOne("Fashion-MNIST is missing", "mend this: " + missing.getMessage());
      return Benchmark.VERSION;
    }
  }

  private static OptionalInt storedIn(Path folder) {
    if (Files.exists(folder.resolve(CellStudy.CELLS))) {
      return OptionalInt.of(Protocol.VERSION);
    }
    boolean hasVersionOne =
        Files.exists(folder.resolve(Study.TUNING)) || Files.exists(folder.resolve(Study.RED_TEAMS));
    return hasVersionOne ? OptionalInt.of(Benchmark.VERSION) : OptionalInt.empty();
  }

  private static void warnOfVersionOne(String reason, String remedy) {
    System.err.printf(
        "warn: this is version 1 of the leaderboard, since %s; for version 2, %s%n",
        reason, remedy);
  }
}
