package dev.garrison.sites.federation;

import com.google.common.net.InternetDomainName;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The DNS names to which sites were invited. The server's certificate has them, because gRPC for
 * Python can send a TLS server name only if it also verifies that name.
 */
record InvitedHosts(List<String> hosts) {
  private static final String FILE = "hosts.json";

  private static final StoredJson<InvitedHosts> JSON =
      new StoredJson<>(InvitedHosts.class, StoredFormat.SITES, Json.INDENTED, "restore it");

  static List<String> read(PrivateFolder folder) throws IOException {
    return folder
        .readText(FILE)
        .map(text -> JSON.parse(folder.path().resolve(FILE), text).hosts)
        .orElse(List.of());
  }

  /** Records a host, unless it is no DNS name. The caller holds the folder's lock. */
  static void add(PrivateFolder folder, String host) throws IOException {
    if (!InternetDomainName.isValid(host) || !host.matches("[A-Za-z0-9.-]+")) {
      return;
    }
    String name = InternetDomainName.from(host).toString();
    List<String> known = new ArrayList<>(read(folder));
    if (!known.contains(name)) {
      known.add(name);
      folder.writeText(FILE, JSON.text(new InvitedHosts(known)));
    }
  }
}
