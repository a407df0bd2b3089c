package dev.garrison.tools.sweep.store;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.StoredFormat;
import dev.garrison.runner.internal.DurableFiles;
import dev.garrison.tools.internal.EarlierResults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps records in files, marked with their format and the build. Format 1 has no marks. */
final class JsonFiles {
  private static final Gson GSON =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

  private static final String BUILD = "garrison";

  private JsonFiles() {}

  /** Whether this build wrote a file. */
  static boolean isOfThisBuild(Path file) {
    return new JsonPrimitive(EarlierResults.thisBuild())
        .equals(read(file, JsonObject.class).get(BUILD));
  }

  static void write(Path file, Object record) throws IOException {
    JsonObject json = StoredFormat.SWEEP.newObject();
    json.addProperty(BUILD, EarlierResults.thisBuild());
    GSON.toJsonTree(record).getAsJsonObject().asMap().forEach(json::add);
    DurableFiles.write(file, GSON.toJson(json) + "\n");
  }

  static <T> T read(Path file, Class<T> type) {
    try {
      if (!(JsonParser.parseString(Files.readString(file)) instanceof JsonObject json)) {
        throw new JsonParseException("not an object");
      }
      StoredFormat.SWEEP.check(file, json);
      return GSON.fromJson(json, type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (JsonParseException e) {
      throw new UserException(file + ": damaged; delete it, and run the sweep again", e);
    }
  }
}
