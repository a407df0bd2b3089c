package dev.garrison.experiments.shards;

import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredJson;
import dev.garrison.data.sources.PackedSources;
import java.nio.file.Path;
import java.util.List;

/**
 * What the program that wrote some shards has found out about their rows. Spark's estimators pass
 * it to the server as JSON, so that it becomes a part of the run's outcome and report.
 *
 * @param sources null unless the shards are packed by source
 */
public record ShardNotes(List<String> warnings, @Json.Default PackedSources sources) {
  /** The argument of the experiment {@code shards} that names the file. */
  public static final String ARGUMENT = "notes-file";

  /** The notes of shards that come without a file. */
  public static final ShardNotes NONE = new ShardNotes(List.of(), null);

  private static final StoredJson<ShardNotes> JSON =
      new StoredJson<>(
          ShardNotes.class,
          null,
          Json.COMPACT,
          "leave out notes-file, since only Spark's estimators write it");

  /** Reads the file. */
  public static ShardNotes read(Path file) {
    return JSON.read(file);
  }
}
