package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserBytes;
import dev.garrison.core.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/** Names the encoding that runs and manifests of releases up to 0.8.0 used, but did not record. */
public final class EarlierEncoding {
  private static final String ARGUMENT = "encoding";

  private EarlierEncoding() {}

  /**
   * Returns a table's arguments with the encoding in which those releases read one of its files.
   */
  public static PluginSpec addTo(PluginSpec table, Path file) {
    String named = table.args().getOrDefault(ARGUMENT, "");
    if (named.matches("(?i)cp(874|932|949|950)")) {
      // Java takes these names for IBM's code pages.
      return table.set(ARGUMENT, Charset.forName(named).name());
    } else if (!named.isEmpty() || !Files.isRegularFile(file) || FileFormat.of(file).isPresent()) {
      return table;
    }
    return unrecorded(file).map(name -> table.set(ARGUMENT, name)).orElse(table);
  }

  /** Returns the format of a shard, from its manifest's arguments. */
  public static TableFormat format(String arguments, Path file) {
    PluginSpec table =
        new PluginSpec("table", ImmutableMap.copyOf(TableFormat.arguments(arguments)));
    return TableFormat.of(new HashMap<>(addTo(table, file).args()));
  }

  /** Empty for UTF-8, and for a file with a byte-order mark. */
  private static Optional<String> unrecorded(Path file) {
    try (InputStream bytes = UserBytes.open(file);
        UserText text = UserText.open(file, Optional.of(StandardCharsets.UTF_8))) {
      // UTF-16 was recognized by the zero bytes of its Latin letters.
      if (bytes.read() == 0) {
        return Optional.of("utf-16be");
      } else if (bytes.read() == 0) {
        return Optional.of("utf-16le");
      }
      text.transferTo(Writer.nullWriter());
      return Optional.empty();
    } catch (UserException | IOException e) {
      // The reader of the table reports a file that is unreadable for another reason.
      LogManager.getLogger().debug("a stored table is not UTF-8", e);
      return Optional.of("windows-1252");
    }
  }
}
