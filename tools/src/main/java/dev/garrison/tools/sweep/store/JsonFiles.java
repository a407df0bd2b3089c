package dev.garrison.tools.sweep.store;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import dev.garrison.core.UserException;
import dev.garrison.runner.internal.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps records in files. */
final class JsonFiles {
  private static final Gson GSON =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

  private JsonFiles() {}

  static void write(Path file, Object record) throws IOException {
    DurableFiles.write(file, GSON.toJson(record) + "\n");
  }

  static <T> T read(Path file, Class<T> type) {
    try {
      return Optional.ofNullable(GSON.fromJson(Files.readString(file), type))
          .orElseThrow(() -> new JsonParseException("empty"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (JsonParseException e) {
      throw new UserException(file + ": damaged; delete it, and run the sweep again", e);
    }
  }
}
