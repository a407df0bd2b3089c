package dev.garrison.runner.state;

import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Ties checkpoints to their folder by the {@link FileDigests} of their index files. Either all of a
 * folder's checkpoints have a digest or none has, so one without it among others is foreign.
 */
record CheckpointDigests(Path folder) {
  /**
   * Records a checkpoint. Call it before the index moves into the folder, so that no reader finds
   * the index without its digest.
   *
   * @param aside the folder in which the checkpoint was written
   * @param earlier those in the folder, which get digests too if it has none yet
   */
  void record(CheckpointName name, Path aside, List<CheckpointName> earlier) throws IOException {
    Map<String, Path> files = new HashMap<>();
    if (!haveCheckpoints(FileDigests.names(folder))) {
      earlier.forEach(other -> files.put(other.indexName(), other.index(folder)));
    }
    files.put(name.indexName(), name.index(aside));
    FileDigests.record(folder, files);
  }

  /** Removes the digests of all checkpoints but these. */
  void retain(List<CheckpointName> kept) throws IOException {
    List<String> removed =
        FileDigests.names(folder).stream()
            .flatMap(file -> CheckpointName.ofIndex(file).stream())
            .filter(name -> !kept.contains(name))
            .map(CheckpointName::indexName)
            .toList();
    FileDigests.forget(folder, removed);
  }

  /** Refuses a checkpoint that was not saved in this folder. */
  void check(CheckpointName name) {
    Set<String> recorded = FileDigests.names(folder);
    if (haveCheckpoints(recorded) && !recorded.contains(name.indexName())) {
      throw new UserException(
          "%s: is no checkpoint of this run; move its files away, or delete %s to accept your own change"
              .formatted(name.index(folder), folder.resolve(FileDigests.FILE)));
    }
    FileDigests.check(folder, List.of(name.indexName()));
  }

  private static boolean haveCheckpoints(Set<String> files) {
    return files.stream().anyMatch(file -> CheckpointName.ofIndex(file).isPresent());
  }
}
