package dev.garrison.compare.sweep.store;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.StoredFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps records in files, marked with their format and the build. Format 1 has no marks. */
final class JsonFiles {
  private static final Gson GSON =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

  private static final String BUILD = "garrison";

  /** Read without the rest: as a tree, a large sweep needs several times its records' memory. */
  private record Marks(JsonElement format, JsonElement garrison) {}

  private JsonFiles() {}

  /** Whether this build wrote a file. */
  static boolean isOfThisBuild(Path file) {
    return new JsonPrimitive(EarlierResults.thisBuild()).equals(read(file, Marks.class).garrison());
  }

  static void write(Path file, Object... records) throws IOException {
    JsonObject json = StoredFormat.SWEEP.newObject();
    json.addProperty(BUILD, EarlierResults.thisBuild());
    for (Object record : records) {
      GSON.toJsonTree(record).getAsJsonObject().asMap().forEach(json::add);
    }
    Durable.write(file, GSON.toJson(json) + "\n");
  }

  static <T> T read(Path file, Class<T> type) {
    try {
      String text = Files.readString(file);
      Marks marks = GSON.fromJson(text, Marks.class);
      if (marks == null) {
        throw new JsonParseException("empty");
      }
      if (marks.format() != null) {
        StoredFormat.SWEEP.check(file, marks.format().toString());
      }
      return GSON.fromJson(text, type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (JsonParseException e) {
      throw new UserException(file + ": damaged; delete it, and run the sweep again", e);
    }
  }
}
