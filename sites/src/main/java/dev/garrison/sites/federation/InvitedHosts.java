package dev.garrison.sites.federation;

import com.google.common.net.InternetDomainName;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.UserJson;
import java.io.IOException;
import java.util.List;

/**
 * The DNS names to which sites were invited. The server's certificate has them, because gRPC for
 * Python can send a TLS server name only if it also verifies that name.
 */
final class InvitedHosts {
  private static final String FILE = "hosts.json";

  private InvitedHosts() {}

  static List<String> read(PrivateFolder folder) throws IOException {
    return folder.readText(FILE).stream()
        .flatMap(
            text ->
                SiteFiles.parse(folder.path().resolve(FILE), text).get("hosts").items().stream())
        .map(UserJson::text)
        .toList();
  }

  /** Records a host, unless it is no DNS name. The caller holds the folder's lock. */
  static void add(PrivateFolder folder, String host) throws IOException {
    if (!InternetDomainName.isValid(host) || !host.matches("[A-Za-z0-9.-]+")) {
      return;
    }
    String name = InternetDomainName.from(host).toString();
    List<String> known = read(folder);
    if (!known.contains(name)) {
      JsonArray hosts = new JsonArray();
      known.forEach(hosts::add);
      hosts.add(name);
      JsonObject json = StoredFormat.SITES.newObject();
      json.add("hosts", hosts);
      folder.writeText(FILE, SiteFiles.text(json));
    }
  }
}
