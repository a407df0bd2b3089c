package dev.garrison.spark;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the file of {@code --config} on the driver, since executors do not see its files. */
final class InlineConfig {
  private static final String EXPECTED = "expected a JSON object of options, saved as UTF-8";

  private InlineConfig() {}

  /** The same options, with the file's text in the place of its name. */
  static List<String> of(String... words) {
    List<String> all = new ArrayList<>();
    for (String word : words) {
      all.addAll(
          word.matches("(?s)--(config|from)(=.*)?")
              ? List.of(word.replaceFirst("^--from", "--config").split("=", 2))
              : List.of(word));
    }
    int at = all.indexOf("--config") + 1;
    if (at > 0 && at < all.size() && !all.get(at).strip().startsWith("{")) {
      try {
        all.set(at, text(Path.of(all.get(at))));
      } catch (CharacterCodingException e) {
        throw new Refusal("--config " + all.get(at) + ": " + EXPECTED);
      } catch (IOException e) {
        throw new Refusal("--config " + all.get(at) + ": cannot be read on the driver: " + e);
      }
    }
    return all;
  }

  /** Spark's driver lacks the other modules, so their reader of text is not available here. */
  private static String text(Path path) throws IOException {
    Path file = Files.isDirectory(path) ? path.resolve("run.json") : path;
    byte[] bytes = Files.readAllBytes(file);
    boolean utf16 = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xfe;
    String text = (utf16 ? UTF_16 : UTF_8).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    // No command line can carry a zero.
    if (text.contains("\0") || !text.contains("{")) {
      throw new Refusal("--config " + file + ": " + EXPECTED);
    }
    return text.replaceFirst("^\uFEFF", "");
  }
}
