package dev.garrison.cluster.internal.site;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.internal.federation.Invitation;
import dev.garrison.cluster.internal.federation.SiteFiles;
import dev.garrison.cluster.internal.proto.EnrolRequest;
import dev.garrison.cluster.internal.proto.Task;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.StoredFormat;
import dev.garrison.core.internal.UserJson;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/** A site's private folder: its key, its certificate, and the latest schema. One thread. */
final class SiteHome {
  private static final String FILE = "site.json";

  private final PrivateFolder folder;
  private final Invitation invitation;
  private final String privateKey;
  private final byte[] publicKey;
  private Optional<Credentials> credentials = Optional.empty();

  /**
   * Stores a new key before anybody sees it, so that an enrolment that is cut off can be repeated.
   */
  SiteHome(Path dir, Invitation invitation) throws IOException {
    this.invitation = invitation;
    folder = new PrivateFolder(dir.toAbsolutePath());
    folder.adopt();
    Optional<UserJson> stored =
        folder.readText(FILE).map(text -> SiteFiles.parse(dir.resolve(FILE), text));
    if (stored.isEmpty()) {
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
    JsonObject json = StoredFormat.SITES.newObject();
    json.addProperty("private-key", privateKey);
    json.addProperty("public-key", Base64.getEncoder().encodeToString(publicKey));
    json.addProperty("token-sha256", SiteFiles.hash(invitation.token()));
    credentials.ifPresent(own -> json.addProperty("certificate", own.certificate()));
    folder.writeText(FILE, SiteFiles.text(json));
  }

  /** Stores the server's schema, where the administrator can read it. */
  Path store(Schema schema, Task task) throws IOException {
    String name = "server-schema.json";
    folder.writeText(
        name,
        SchemaAnnotations.NONE
            .withUnits(task.getUnitsMap())
            .withDisplayedImages(task.getDisplayedImages())
            .toJson(schema));
    return folder.path().resolve(name);
  }
}
