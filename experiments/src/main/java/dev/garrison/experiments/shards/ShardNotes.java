package dev.garrison.experiments.shards;

import com.google.gson.Gson;
import dev.garrison.core.UserException;
import dev.garrison.data.sources.PackedSources;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * What the program that wrote some shards has found out about their rows. Spark's estimators pass
 * it to the server as JSON, so that it becomes a part of the run's outcome and report.
 *
 * @param sources null unless the shards are packed by source
 */
public record ShardNotes(List<String> warnings, PackedSources sources) {
  /** The argument of the experiment {@code shards} that names the file. */
  public static final String ARGUMENT = "notes-file";

  /** The notes of shards that come without a file. */
  public static final ShardNotes NONE = new ShardNotes(List.of(), null);

  /** Refuses the contents of a damaged file. */
  public ShardNotes {
    warnings = List.copyOf(warnings);
  }

  /** Reads the file. */
  public static ShardNotes read(Path file) {
    try (Reader in = Files.newBufferedReader(file)) {
      return Objects.requireNonNull(new Gson().fromJson(in, ShardNotes.class));
    } catch (IOException | RuntimeException e) {
      // Gson wraps what a record's constructor throws in a plain RuntimeException
      throw new UserException(
          "shards: %s %s is missing or damaged; leave it out, since only Spark's estimators write it"
              .formatted(ARGUMENT, file),
          e);
    }
  }
}
