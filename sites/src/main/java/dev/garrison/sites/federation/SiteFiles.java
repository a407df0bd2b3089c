package dev.garrison.sites.federation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.UserJson;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;

/** The JSON files of federations and sites. */
public final class SiteFiles {
  private static final Gson GSON =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

  private SiteFiles() {}

  /** A file's text. */
  public static String text(JsonObject json) {
    return GSON.toJson(json) + "\n";
  }

  /**
   * Parses a file's text.
   *
   * @throws dev.garrison.core.UserException if it is damaged, or of a later format
   */
  public static UserJson parse(Path file, String text) {
    UserJson json = UserJson.parse(file.toString(), text);
    StoredFormat.SITES.check(file, json.get(StoredFormat.KEY).word());
    return json;
  }

  /** What is stored in place of a token. */
  public static String hash(String token) {
    return Hashing.sha256().hashString(token, UTF_8).toString();
  }

  /** A time in such a file. */
  public static Instant instant(UserJson value) {
    try {
      return Instant.parse(value.text());
    } catch (DateTimeException e) {
      throw value.expected("a time like 2030-01-31T12:00:00Z").because(e);
    }
  }
}
