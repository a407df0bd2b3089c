package dev.garrison.sites.member;

import com.google.common.io.MoreFiles;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.sites.proto.EnrolRequest;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.sites.federation.Invitation;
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

  @Json.Hyphenated
  private record Stored(
      int format,
      @Json.Default(value = "true", written = false) boolean sealed,
      @Json.Default(value = "false", written = false) boolean privacyBudget,
      @Json.Inline Optional<Keys> keys) {}

  @Json.Hyphenated
  private record Keys(
      String privateKey, String publicKey, String tokenSha256, Optional<String> certificate) {}

  private static final StoredJson<Stored> JSON =
      new StoredJson<>(
          Stored.class,
          StoredFormat.HOME,
          Json.INDENTED,
          "restore it, or ask for a new invitation and name a new home");

  private final PrivateFolder folder;
  private final Invitation invitation;
  private final String privateKey;
  private final byte[] publicKey;
  private Optional<Credentials> credentials = Optional.empty();
  private HomeFormat format;
  private boolean budgeted;

  /**
   * Stores a new key before anybody sees it, so that an enrolment that is cut off can be repeated.
   */
  SiteHome(Path dir, Invitation invitation) throws IOException {
    this.invitation = invitation;
    folder = new PrivateFolder(dir.toAbsolutePath());
    folder.adopt();
    Path file = dir.resolve(FILE);
    Optional<Stored> stored = folder.readText(FILE).map(text -> JSON.parse(file, text));
    format = HomeFormat.read(dir);
    budgeted = stored.isPresent() && stored.get().privacyBudget;
    // A Python site with limits writes this file without a key
    if (Set.of(StoredFormat.KEY, BUDGET).containsAll(ForeignFiles.read(file).keySet())) {
      Enrolment key = new Enrolment();
      privateKey = key.privateKey();
      publicKey = Base64.getDecoder().decode(key.request());
      write();
      return;
    }
    Keys keys = stored.flatMap(Stored::keys).orElseThrow(() -> JSON.damaged(file, "it has no key"));
    try {
      privateKey = keys.privateKey;
      publicKey = Base64.getDecoder().decode(keys.publicKey);
      if (keys.tokenSha256.equals(invitation.tokenHash())) {
        credentials =
            keys.certificate.map(pem -> new Credentials(invitation.authority(), pem, privateKey));
      }
    } catch (IllegalArgumentException e) {
      throw JSON.damaged(file, "its keys are unusable").because(e);
    }
  }

  /** Empty if the site has yet to enrol, or its certificate is in its last day or over. */
  Optional<Credentials> credentials() {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    return credentials.filter(own ->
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
    // Saving a model may have raised it meanwhile
    HomeFormat raised = format.and(HomeFormat.read(folder.path()));
    Keys keys =
        new Keys(
            privateKey,
            Base64.getEncoder().encodeToString(publicKey),
            invitation.tokenHash(),
            credentials.map(Credentials::certificate));
    Stored stored =
        new Stored(raised.number(), !raised.saysUnsealed(), budgeted, Optional.of(keys));
    folder.writeText(FILE, JSON.text(stored));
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
    Set<String> names = new HashSet<>(Set.of("v1-" + invitation.tokenHash().substring(0, 16)));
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
