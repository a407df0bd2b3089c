package dev.garrison.experiments.datasets;

import dev.garrison.core.UserPath;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Folders of the user's that may have data sets.
 *
 * @param common the one of all data sets, from {@code $GARRISON_DATA_DIR}
 * @param cache where downloads are kept; need not exist
 */
record UserFolders(Optional<Path> common, Path cache) {
  /** The variable that names the folder of all data sets. */
  static final String VARIABLE = "GARRISON_DATA_DIR";

  /** Those of this machine's user. */
  static UserFolders ofThisMachine() {
    return of(System.getenv(), CacheFolder.ofThisMachine());
  }

  /** With variables of another process than this. */
  static UserFolders of(Map<String, String> environment, Path cache) {
    String variable = environment.getOrDefault(VARIABLE, "");
    return new UserFolders(
        variable.isEmpty() ? Optional.empty() : Optional.of(UserPath.parse(variable)), cache);
  }
}
