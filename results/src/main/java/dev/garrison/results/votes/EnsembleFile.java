package dev.garrison.results.votes;

import com.google.common.base.Preconditions;
import com.google.gson.JsonObject;
import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Marks a run's folder or an export as an ensemble. Immutable.
 *
 * @param f the number of hostile models that it was declared for
 * @param schemas each worker's
 * @param condition the {@code CertificateCondition}, if it has one
 * @param sourceColumn the column by whose sources its table was read, if any
 */
public record EnsembleFile(
    int f, List<Schema> schemas, Optional<String> condition, Optional<String> sourceColumn) {
  /** The file's name. */
  public static final String NAME = "ensemble-models.json";

  private record Stored(
      Optional<String> condition, Optional<String> source, int f, List<JsonObject> schemas) {
    Stored {
      Preconditions.checkArgument(f >= 0 && schemas.size() > 2L * f);
    }
  }

  private static final StoredJson<Stored> JSON =
      new StoredJson<>(
          Stored.class, StoredFormat.ENSEMBLE, Json.COMPACT, "copy the whole folder again");

  /** Whether a folder holds an ensemble. */
  public static boolean isIn(Path dir) {
    return Files.isRegularFile(dir.resolve(NAME));
  }

  /** Where an ensemble's export has one worker's model, as an ordinary export. */
  public static Path exportOf(Path dir, int worker) {
    return dir.resolve("worker-" + worker);
  }

  /**
   * Reads a folder's file.
   *
   * @throws UserException if it is damaged, or of a later format
   */
  public static EnsembleFile read(Path dir) {
    Path file = dir.resolve(NAME);
    Stored stored = JSON.read(file);
    FileDigests.check(dir, List.of(NAME));
    return new EnsembleFile(
        stored.f,
        stored.schemas.stream()
            .map(schema -> Schema.parse(schema.toString(), file.toString()))
            .toList(),
        stored.condition.map(Escape::oneLine),
        stored.source);
  }

  /** Replaces a folder's file. */
  public void write(Path dir) {
    List<JsonObject> all =
        schemas.stream().map(schema -> Json.parse(schema.toJson(), JsonObject.class)).toList();
    UncheckedIo.run(
        () -> JSON.write(dir.resolve(NAME), new Stored(condition, sourceColumn, f, all)));
  }
}
