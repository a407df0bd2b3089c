package dev.garrison.data.folders;

import dev.garrison.core.text.Escape;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Collects the files that a writer's log lists, but that a folder lacks. Not thread-safe. */
final class MissingFiles {
  private static final int MAX_NAMED = 5;

  private final Set<String> missing = new TreeSet<>();

  /**
   * Compares a log with the files of one partition.
   *
   * @param listed the {@link LogFiles#key keys} of the log's current files
   * @param partition relative to the log's table; empty for the whole table
   * @param files those that are present, relative to the log's table
   */
  void compare(Collection<String> listed, Path partition, List<Path> files) {
    Set<String> present =
        files.stream().map(file -> LogFiles.key(file.toString())).collect(Collectors.toSet());
    String prefix = "/" + LogFiles.key(partition + "/");
    listed.stream()
        .filter(key -> ("/" + key).contains(prefix) && !endsWithAny(key, present))
        .forEach(missing::add);
  }

  /** Ignores leading folders, since the key of an absolute path may begin above the table. */
  private static boolean endsWithAny(String key, Set<String> present) {
    int slash = key.indexOf('/');
    return present.contains(key) || (slash >= 0 && endsWithAny(key.substring(slash + 1), present));
  }

  /** Returns a warning that names the missing files, or empty if there are none. */
  Optional<String> warning() {
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "lacks %d of the files that its writer's log lists, so their rows are missing: %s%s; copy the table again, unless you removed them on purpose"
            .formatted(
                missing.size(),
                Escape.oneLine(missing.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))),
                missing.size() > MAX_NAMED ? ", ..." : ""));
  }
}
