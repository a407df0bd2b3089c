package dev.garrison.compare.sweep.store;

import com.google.gson.JsonObject;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps records in files, marked with their format and the build. Format 1 has no marks. */
final class JsonFiles {

  private record Build(Optional<String> garrison) {}

  private JsonFiles() {}

  /** Whether this build wrote a file. */
  static boolean isOfThisBuild(Path file) {
    return read(file, Build.class).garrison.equals(Optional.of(EarlierResults.thisBuild()));
  }

  static void write(Path file, Object... records) throws IOException {
    JsonObject json = StoredFormat.SWEEP.newObject();
    json.addProperty("garrison", EarlierResults.thisBuild());
    for (Object record : records) {
      Json.INDENTED.tree(record).getAsJsonObject().asMap().forEach(json::add);
    }
    Durable.write(file, Json.INDENTED.text(json) + "\n");
  }

  static <T extends Record> T read(Path file, Class<T> type) {
    String remedy = "run the sweep again without that file";
    return new StoredJson<>(type, StoredFormat.SWEEP, Json.INDENTED, remedy).read(file);
  }
}
