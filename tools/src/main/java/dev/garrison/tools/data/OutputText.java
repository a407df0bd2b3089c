package dev.garrison.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes a schema, a summary or a manifest, and never replaces other content. */
final class OutputText {
  private OutputText() {}

  /** Whether the file has this text, perhaps under an earlier format number. */
  static boolean isIn(Path file, String json) {
    return UncheckedIo.get(() ->
        file.toFile().length() == json.getBytes(UTF_8).length
            && StoredFormat.haveSameContents(new String(Files.readAllBytes(file), UTF_8), json));
  }

  static boolean differs(Path file, String json) {
    return file.toFile().length() > 0 && !isIn(file, json);
  }

  static UserException occupied(String option, Path file) {
    return UserException.option(
        option, file, "exists with other content; delete it, or name another file");
  }

  /** Leaves a file with the same contents untouched, since sweeps identify it by its bytes. */
  static void write(String option, Path file, String json) {
    if (isIn(file, json)) {
      return;
    } else if (file.toFile().length() > 0) {
      throw occupied(option, file);
    }
    UncheckedIo.run(() -> Durable.createFolders(file.toAbsolutePath().getParent()));
    UncheckedIo.run(() -> Durable.write(file.toAbsolutePath(), json));
  }
}
