package dev.garrison.sites.member;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The format in a home's {@code site.json}, which never falls. A home is sealed before it gets a
 * limit or a budget. Format 1 is unsealed, format 2 is sealed, and later ones are sealed unless the
 * file says otherwise.
 */
record HomeFormat(int number, boolean sealed) {
  static final HomeFormat FIRST = new HomeFormat(1, false);
  static final HomeFormat WITH_LIMITS = new HomeFormat(2, true);
  static final HomeFormat WITH_OWN_MODEL = new HomeFormat(3, false);
  static final HomeFormat WITH_SERVERS_MODEL = new HomeFormat(4, false);

  private static final String SEALED = "sealed";

  /** A damaged file counts as sealed. */
  static boolean isSealed(JsonObject site) {
    return !new JsonPrimitive(1).equals(site.get(StoredFormat.KEY))
        && !new JsonPrimitive(false).equals(site.get(SEALED));
  }

  /** The stored one; a later release's is refused. */
  static HomeFormat read(Path home) {
    Path file = home.resolve(SiteHome.FILE);
    JsonObject site = ForeignFiles.read(file);
    return site.has(StoredFormat.KEY)
        ? new HomeFormat(StoredFormat.HOME.check(file, site).orElseThrow(), isSealed(site))
        : FIRST;
  }

  /** Refuses a later release's home. Its models may be used without access to its key's file. */
  static void check(Path home) {
    Path file = home.resolve(SiteHome.FILE);
    if (Files.isReadable(file)) {
      StoredFormat.HOME.check(file, ForeignFiles.read(file));
    }
  }

  /** The lowest format that holds the contents of both. */
  HomeFormat and(HomeFormat other) {
    return new HomeFormat(Math.max(number, other.number), sealed || other.sealed);
  }

  /** Whether the file must say that it is not sealed. */
  boolean saysUnsealed() {
    return number > 1 && !sealed;
  }

  /** Raises a home to this format. A missing or damaged file stays as it is. */
  void raise(Path home) throws IOException {
    JsonObject site = ForeignFiles.read(home.resolve(SiteHome.FILE));
    HomeFormat stored = read(home);
    if (site.has(StoredFormat.KEY) && !and(stored).equals(stored)) {
      // Only the marks change, so the keys of any site stay
      site.addProperty(StoredFormat.KEY, and(stored).number);
      site.remove(SEALED);
      if (and(stored).saysUnsealed()) {
        site.addProperty(SEALED, false);
      }
      new PrivateFolder(home).writeText(SiteHome.FILE, Json.INDENTED.text(site) + "\n");
    }
  }
}
