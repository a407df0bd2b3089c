package dev.garrison.sites.member;

import com.google.common.io.MoreFiles;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.sites.proto.EnrolRequest;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.UserJson;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.federation.SiteFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** A site's private folder: its key, its certificate, and the latest schema. One thread. */
final class SiteHome {
  static final String FILE = "site.json";

  private static final String SCHEMA = "server-schema.json";
  private static final String BUDGET = "privacy-budget";

  private final PrivateFolder folder;
  private final Invitation invitation;
  private final String privateKey;
  private final byte[] publicKey;
  private Optional<Credentials> credentials = Optional.empty();
  private HomeFormat format = HomeFormat.FIRST;
  private boolean budgeted;

  /**
   * Stores a new key before anybody sees it, so that an enrolment that is cut off can be repeated.
   */
  SiteHome(Path dir, Invitation invitation) throws IOException {
    this.invitation = invitation;
    folder = new PrivateFolder(dir.toAbsolutePath());
    folder.adopt();
    Optional<UserJson> stored =
        folder.readText(FILE).map(text -> UserJson.parse(dir.resolve(FILE).toString(), text));
    if (stored.isPresent()) {
      StoredFormat.HOME.check(dir.resolve(FILE), stored.get().get(StoredFormat.KEY).word());
      format = HomeFormat.read(dir);
      budgeted = stored.get().find(BUDGET).map(UserJson::bool).orElse(false);
    }
    // A Python site with limits writes this file without a key
    if (stored.isEmpty()
        || Set.of(StoredFormat.KEY, BUDGET).containsAll(stored.get().members().keySet())) {
      Enrolment key = new Enrolment();
      privateKey = key.privateKey();
      publicKey = Base64.getDecoder().decode(key.request());
      write();
      return;
    }
    try {
      privateKey = stored.get().get("private-key").text();
      publicKey = Base64.getDecoder().decode(stored.get().get("public-key").text());
      if (stored.get().get("token-sha256").text().equals(SiteFiles.hash(invitation.token()))) {
        credentials =
            stored
                .get()
                .find("certificate")
                .map(pem -> new Credentials(invitation.authority(), pem.text(), privateKey));
      }
    } catch (IllegalArgumentException e) {
      throw new UserException(
          dir.resolve(FILE)
              + ": is damaged; restore it, or ask for a new invitation and name a new home",
          e);
    }
  }

  /** Empty if the site has yet to enrol, or its certificate is in its last day or over. */
  Optional<Credentials> credentials() {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    return credentials.filter(
        own ->
            TlsContexts.certificate(own.certificate()).getNotAfter().toInstant().isAfter(tomorrow));
  }

  EnrolRequest request() {
    return EnrolRequest.newBuilder()
        .setToken(invitation.token())
        .setPublicKey(ByteString.copyFrom(publicKey))
        .build();
  }

  /** Stores a certificate that the server sent. */
  Credentials accept(String certificate) throws IOException {
    try {
      credentials = Optional.of(new Credentials(invitation.authority(), certificate, privateKey));
    } catch (IllegalArgumentException e) {
      throw new UserException(
          "the server sent a certificate that is not this site's; tell its operator", e);
    }
    write();
    return credentials.get();
  }

  private void write() throws IOException {
    JsonObject json = new JsonObject();
    // Saving a model may have raised it meanwhile
    format.and(HomeFormat.read(folder.path())).addTo(json);
    if (budgeted) {
      json.addProperty(BUDGET, true);
    }
    json.addProperty("private-key", privateKey);
    json.addProperty("public-key", Base64.getEncoder().encodeToString(publicKey));
    json.addProperty("token-sha256", SiteFiles.hash(invitation.token()));
    credentials.ifPresent(own -> json.addProperty("certificate", own.certificate()));
    folder.writeText(FILE, SiteFiles.text(json));
  }

  PrivateFolder folder() {
    return folder;
  }

  /**
   * Makes the sites of release 0.2.0, which would ignore limits, refuse this home. The Java site
   * refuses the format. The Python site finds a file in the place of its key's folder.
   */
  void excludeOlderReleases() throws IOException {
    format = format.and(HomeFormat.WITH_LIMITS);
    write();
    Set<String> names =
        new HashSet<>(Set.of("v1-" + SiteFiles.hash(invitation.token()).substring(0, 16)));
    for (Path entry : MoreFiles.listFiles(folder.path())) {
      String name = entry.getFileName().toString();
      if (name.matches("v1-[0-9a-f]{16}") && Files.isDirectory(entry)) {
        Durable.move(entry, entry.resolveSibling(name.replace("v1-", "v2-")));
        names.add(name);
      }
    }
    for (String name : names) {
      folder.writeText(
          name, "This file keeps out Garrison 0.2.0, which would ignore this home's limits.\n");
    }
  }

  /** Whether the home was ever given a privacy budget, even if its ledger is gone. */
  boolean hasBudget() {
    return budgeted || ForeignFiles.hasOwnLedger(folder.path());
  }

  void markBudget() throws IOException {
    budgeted = true;
    write();
  }

  /** The schema that the examples were last read by. */
  Optional<String> schema() throws IOException {
    return folder.readText(SCHEMA);
  }

  /** Stores the server's schema, where the administrator can read it. */
  Path storeSchema(String text) throws IOException {
    folder.writeText(SCHEMA, text);
    return folder.path().resolve(SCHEMA);
  }
}
