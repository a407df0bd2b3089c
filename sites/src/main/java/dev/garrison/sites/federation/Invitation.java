package dev.garrison.sites.federation;

import com.google.common.base.Preconditions;
import com.google.common.hash.Hashing;
import com.google.common.net.HostAndPort;
import com.google.gson.JsonObject;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.UserJson;
import dev.garrison.core.text.UserText;
import java.io.IOException;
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
  /**
   * Reads an invitation's file.
   *
   * @throws UserException if it is something else
   */
  public static Invitation read(Path file) {
    String text = withoutMail(UserText.readAll(file));
    if (!UserJson.beginsAsObject(text) || !text.contains("token")) {
      throw new UserException(
          file + ": is not an invitation; name the file that garrison site invite wrote");
    }
    UserJson json = SiteFiles.parse(file, text);
    Invitation read =
        new Invitation(
            PeerText.clean(json.get("name").text()),
            address(json.get("address")),
            json.get("authority").text(),
            json.get("token").text(),
            SiteFiles.instant(json.get("expires")));
    try {
      Preconditions.checkArgument(read.fingerprint().equals(json.get("fingerprint").text()));
    } catch (IllegalArgumentException e) {
      throw new UserException(
          file
              + ": its authority is damaged, or does not have its fingerprint; ask for the file again",
          e);
    }
    return read;
  }

  /** Drops what a mail adds: text around the object, quoting, and no-break spaces. */
  private static String withoutMail(String text) {
    String plain = text.replace('\u00a0', ' ').replaceAll("(?m)^>[> ]*", "");
    int first = plain.indexOf('{');
    int last = plain.lastIndexOf('}');
    return first >= 0 && first < last ? plain.substring(first, last + 1) : plain;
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

  /** Writes a file that only its owner can read. */
  public void write(Path file) throws IOException {
    JsonObject json = StoredFormat.SITES.newObject();
    json.addProperty("name", name);
    json.addProperty("address", address.toString());
    json.addProperty("fingerprint", fingerprint());
    json.addProperty("token", token);
    json.addProperty("expires", expires.toString());
    json.addProperty("authority", authority);
    Durable.createFolders(file.toAbsolutePath().getParent());
    new PrivateFolder(file.toAbsolutePath().getParent())
        .writeText(file.getFileName().toString(), SiteFiles.text(json));
  }

  @Override
  public String toString() {
    return "invitation of " + name;
  }
}
