package dev.garrison.tools.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.hash.Hashing;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Restores a fixture of {@link KeyRemover} with new keys. It uses none of Garrison's code, so that
 * a change of today's formats cannot reach the restored files.
 */
public final class FreshKeys {
  /** The file with the fields of a fixture's certificates. */
  static final String CERTIFICATES = "certificates.json";

  private final Map<String, String> values = new HashMap<>();
  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  private FreshKeys() {}

  /**
   * Copies a fixture of {@link KeyedFixtures} into a folder, with files that only the owner can
   * read.
   *
   * @param port of the server on loopback, for invitations
   */
  public static void restore(Release release, String name, Path folder, int port)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    Path fixture = Path.of("src/test/resources/releases", release.commit(), name);
    FreshKeys keys = new FreshKeys();
    keys.issue(
        JsonParser.parseString(Files.readString(fixture.resolve(CERTIFICATES))).getAsJsonArray());
    keys.values.put("folder", folder.toAbsolutePath().toString());
    keys.values.put("address", "127.0.0.1:" + port);
    keys.values.put("expires", keys.now.plus(Duration.ofDays(7)).toString());
    try (Stream<Path> files = Files.walk(fixture)) {
      for (Path file : files.filter(path -> !path.endsWith(CERTIFICATES)).toList()) {
        Path copy = folder.resolve(fixture.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
          Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwx------"));
        } else {
          // This encoding keeps the bytes of binary files.
          Files.writeString(copy, keys.fill(Files.readString(file, ISO_8859_1)), ISO_8859_1);
          Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        }
      }
    }
    renewDigest(folder.resolve("real"));
  }

  /** A run's description has its folder and port, so its digest changes with these. */
  static void renewDigest(Path run) throws IOException {
    Path file = run.resolve("digests.json");
    if (Files.exists(file)) {
      JsonObject digests = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
      byte[] description = Files.readAllBytes(run.resolve("run.json"));
      digests
          .getAsJsonObject("sha256")
          .addProperty("run.json", Hashing.sha256().hashBytes(description).toString());
      Files.writeString(file, digests.toString());
    }
  }

  private void issue(JsonArray certificates)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    KeyPair authority = generator.generateKeyPair();
    for (int i = 0; i < certificates.size(); i++) {
      JsonObject fields = certificates.get(i).getAsJsonObject();
      boolean isAuthority = fields.get("subject").equals(fields.get("issuer"));
      KeyPair keys = isAuthority ? authority : generator.generateKeyPair();
      byte[] certificate = sign(fields, keys, authority);
      values.put("certificate " + i, pem("CERTIFICATE", certificate));
      values.put("fingerprint " + i, Hashing.sha256().hashBytes(certificate).toString());
      values.put("private-key " + i, pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
      values.put(
          "public-key " + i, Base64.getEncoder().encodeToString(keys.getPublic().getEncoded()));
    }
  }

  @SuppressWarnings("JavaUtilDate") // Bouncy Castle takes no Instant
  private byte[] sign(JsonObject fields, KeyPair keys, KeyPair authority)
      throws IOException, OperatorCreationException {
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            new X500Name(fields.get("issuer").getAsString()),
            new BigInteger(fields.get("serial").getAsString()),
            Date.from(now.minus(Duration.ofDays(1))),
            Date.from(now.plus(Duration.ofDays(364))),
            new X500Name(fields.get("subject").getAsString()),
            keys.getPublic());
    Extensions extensions =
        Extensions.getInstance(Base64.getDecoder().decode(fields.get("extensions").getAsString()));
    for (ASN1ObjectIdentifier id : extensions.getExtensionOIDs()) {
      builder.addExtension(extensions.getExtension(id));
    }
    return builder
        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(authority.getPrivate()))
        .getEncoded();
  }

  private static String pem(String label, byte[] bytes) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----";
  }

  private String fill(String template) {
    boolean isJson = template.startsWith("{") && !template.startsWith("{{");
    String text = template;
    for (Map.Entry<String, String> value : values.entrySet()) {
      text =
          text.replace(
              "{{" + value.getKey() + "}}",
              isJson ? value.getValue().replace("\n", "\\n") : value.getValue());
    }
    // The first line of a file of credentials has the length of the rest.
    return text.replace("{{length}}", Integer.toString(text.length() - text.indexOf('\n') - 1));
  }
}
