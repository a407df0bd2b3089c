package dev.garrison.experiments.internal.folders;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Recognizes the files of a Delta Lake table that can be read without its log. */
final class DeltaLog {
  static final String FOLDER = "_delta_log";

  private DeltaLog() {}

  /** Whether the log is complete, adds each of these files, and never takes a row from them. */
  static boolean listsAsWhole(Path table, List<Path> files) throws IOException {
    List<Path> commits = LogFiles.named(table.resolve(FOLDER), "\\d{20}\\.json");
    Set<String> whole = new HashSet<>();
    Set<String> changed = new HashSet<>();
    for (int version = 0; version < commits.size(); version++) {
      if (!LogFiles.name(commits.get(version)).matches("0*" + version + "\\.json")) {
        return false;
      }
      LogFiles.read(
          commits.get(version),
          action -> {
            if (action.get("add") instanceof JsonObject file) {
              (file.get("deletionVector") instanceof JsonObject ? changed : whole)
                  .add(LogFiles.name(file.get("path")));
            } else if (action.get("remove") instanceof JsonObject file) {
              changed.add(LogFiles.name(file.get("path")));
            }
          });
    }
    whole.removeAll(changed);
    return files.stream().map(LogFiles::name).allMatch(whole::contains);
  }
}
