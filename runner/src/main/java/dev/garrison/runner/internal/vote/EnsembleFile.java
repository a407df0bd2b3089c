package dev.garrison.runner.internal.vote;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.core.internal.StoredFormat;
import dev.garrison.core.internal.UserJson;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.runner.internal.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Marks a run's folder or an export as an ensemble. Immutable.
 *
 * @param f the number of hostile models that it was declared for
 * @param schemas each worker's
 */
@Internal
public record EnsembleFile(int f, List<Schema> schemas) {
  /** The file's name. */
  public static final String NAME = "ensemble-models.json";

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
    if (UserJson.read(file).tree() instanceof JsonObject json
        && StoredFormat.ENSEMBLE.check(file, json).isPresent()
        && json.get("f") instanceof JsonPrimitive f
        && f.toString().matches("\\d{1,9}")
        && json.get("schemas") instanceof JsonArray schemas
        && schemas.size() > 2 * f.getAsInt()) {
      return new EnsembleFile(
          f.getAsInt(),
          schemas.asList().stream()
              .map(one -> Schema.parse(one.toString(), file.toString()))
              .toList());
    }
    throw new UserException(file + ": is damaged; copy the whole folder again");
  }

  /** Replaces a folder's file. */
  public void write(Path dir) {
    JsonObject json = StoredFormat.ENSEMBLE.newObject();
    json.addProperty("f", f);
    JsonArray all = new JsonArray();
    schemas.forEach(schema -> all.add(JsonParser.parseString(schema.toJson())));
    json.add("schemas", all);
    try {
      DurableFiles.write(dir.resolve(NAME), json + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
