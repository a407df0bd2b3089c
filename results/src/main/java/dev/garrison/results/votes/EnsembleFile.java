package dev.garrison.results.votes;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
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
    UserJson stored = UserJson.read(file);
    if (stored.tree() instanceof JsonObject json
        && StoredFormat.ENSEMBLE.check(file, json).isPresent()
        && json.get("f") instanceof JsonPrimitive f
        && f.toString().matches("\\d{1,9}")
        && json.get("schemas") instanceof JsonArray schemas
        && schemas.size() > 2 * f.getAsInt()) {
      return new EnsembleFile(
          f.getAsInt(),
          schemas.asList().stream()
              .map(one -> Schema.parse(one.toString(), file.toString()))
              .toList(),
          stored.find("condition").map(UserJson::text).map(Escape::oneLine),
          stored.find("source").map(UserJson::text));
    }
    throw new UserException(file + ": is damaged; copy the whole folder again");
  }

  /** Replaces a folder's file. */
  public void write(Path dir) {
    JsonObject json = StoredFormat.ENSEMBLE.newObject();
    condition.ifPresent(text -> json.addProperty("condition", text));
    sourceColumn.ifPresent(name -> json.addProperty("source", name));
    json.addProperty("f", f);
    JsonArray all = new JsonArray();
    schemas.forEach(schema -> all.add(JsonParser.parseString(schema.toJson())));
    json.add("schemas", all);
    UncheckedIo.run(() -> Durable.write(dir.resolve(NAME), json + "\n"));
  }
}
