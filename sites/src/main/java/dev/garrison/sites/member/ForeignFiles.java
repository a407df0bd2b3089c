package dev.garrison.sites.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.experiments.privacy.PrivacyLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * Tells the member's own files from a home's limits and ledger, where they have the same names. A
 * home is sealed before it gets either, and then no file counts as foreign, so that damage never
 * lifts a limit.
 */
final class ForeignFiles {
  static final String LIMITS = "limits.json";
  static final String LEDGER = "privacy.json";

  private ForeignFiles() {}

  static List<String> in(Path home) {
    if (HomeFormat.isSealed(read(home.resolve(SiteHome.FILE)))) {
      return List.of();
    }
    return Stream.of(LIMITS, LEDGER).filter(name -> isForeign(home.resolve(name))).toList();
  }

  static boolean hasOwnLedger(Path home) {
    return PrivacyLedger.exists(home) && !in(home).contains(LEDGER);
  }

  /** Warns of such files, or refuses them if the home is to be sealed. */
  static void check(Path home, boolean sealing) {
    for (String name : in(home)) {
      if (sealing) {
        throw UserException.option(
            "home",
            home,
            "a limit or a budget needs the name of your own file %s; rename it, or move it out of the home"
                .formatted(name));
      }
      LogManager.getLogger()
          .warn("{} is not a file of Garrison's, so the site ignores it", home.resolve(name));
    }
  }

  private static boolean isForeign(Path file) {
    JsonObject json = read(file);
    JsonElement format = json.get(StoredFormat.KEY);
    boolean own =
        format instanceof JsonNull || (format instanceof JsonPrimitive value && value.isNumber());
    return Files.exists(file)
        && !(own && (file.endsWith(LIMITS) || json.size() == 1 || json.has("checksum")));
  }

  /** Empty unless the file holds a JSON object. */
  static JsonObject read(Path file) {
    try {
      return Files.isRegularFile(file)
              && JsonParser.parseString(new String(Files.readAllBytes(file), UTF_8))
                  instanceof JsonObject json
          ? json
          : new JsonObject();
    } catch (JsonParseException notJson) {
      return new JsonObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
