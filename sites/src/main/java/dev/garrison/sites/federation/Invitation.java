package dev.garrison.sites.federation;

import com.google.common.base.Preconditions;
import com.google.common.hash.Hashing;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.core.text.UserJson;
import dev.garrison.core.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;

/**
 * What a site needs to find the server, to recognize it, and to enrol once.
 *
 * @param authority its certificate, PEM
 * @param token a secret, which {@link #toString} leaves out
 */
public record Invitation(
    String name, HostAndPort address, String authority, String token, Instant expires) {
  private record Stored(
      String name,
      String address,
      String fingerprint,
      String token,
      Instant expires,
      String authority) {}

  private static final StoredJson<Stored> JSON =
      new StoredJson<>(Stored.class, StoredFormat.SITES, Json.INDENTED, "ask for the file again");

  /**
   * Reads an invitation's file.
   *
   * @throws UserException if it is something else
   */
  public static Invitation read(Path file) {
    String text = UserText.readAll(file);
    if (!UserJson.beginsAsObject(text) || !text.contains("token")) {
      throw new UserException(
          file
              + ": is not an invitation; name the file that garrison site invite wrote, without the text or quoting of a mail");
    }
    // A site may have edited the address, so the file may have what people type
    UserJson json = UserJson.parse(file.toString(), text);
    Stored stored = JSON.parse(file, json.tree().toString());
    Invitation read =
        new Invitation(
            PeerText.clean(stored.name),
            address(json.get("address")),
            stored.authority,
            stored.token,
            stored.expires);
    try {
      Preconditions.checkArgument(read.fingerprint().equals(stored.fingerprint));
    } catch (IllegalArgumentException e) {
      throw new UserException(
          file
              + ": its authority is damaged, or does not have its fingerprint; ask for the file again",
          e);
    }
    return read;
  }

  static HostAndPort address(UserJson value) {
    try {
      return NodeAddresses.parse(value.text());
    } catch (UserException e) {
      throw value.expected("HOST:PORT").because(e);
    }
  }

  /** The SHA-256 of the authority's certificate, for people to compare. */
  public String fingerprint() {
    try {
      return Hashing.sha256().hashBytes(TlsContexts.certificate(authority).getEncoded()).toString();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("was read from its encoding", e);
    }
  }

  /** What is stored in place of the token. */
  public String tokenHash() {
    return hash(token);
  }

  static String hash(String token) {
    return Hashing.sha256().hashString(token, StandardCharsets.UTF_8).toString();
  }

  /** Writes a file that only its owner can read. */
  public void write(Path file) throws IOException {
    Stored stored = new Stored(name, address.toString(), fingerprint(), token, expires, authority);
    Durable.createFolders(file.toAbsolutePath().getParent());
    new PrivateFolder(file.toAbsolutePath().getParent())
        .writeText(file.getFileName().toString(), JSON.text(stored));
  }

  @Override
  public String toString() {
    return "invitation of " + name;
  }
}
