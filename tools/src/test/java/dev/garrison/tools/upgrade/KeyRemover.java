package dev.garrison.tools.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Preconditions;
import com.google.common.hash.Hashing;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.cert.X509CertificateHolder;

/**
 * Turns a folder with private keys into a fixture, which {@link FreshKeys} turns back. Keys,
 * certificates, expiry dates, the server's address and the folder's path become placeholders like
 * {@code {{private-key 0}}}. Each certificate's names and extensions go into a separate file, so
 * that a test still meets certificates of the release's shape.
 */
final class KeyRemover {
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN (CERTIFICATE|PRIVATE KEY)-----([^-]+)-----END \\1-----");

  private final List<X509CertificateHolder> certificates = new ArrayList<>();
  private final Map<String, String> placeholders = new LinkedHashMap<>();

  private KeyRemover() {}

  /** Copies the folder without its keys. */
  static void copy(Path folder, Path fixture, String address)
      throws IOException, GeneralSecurityException {
    // This encoding keeps the bytes of binary files.
    Map<Path, String> files = new LinkedHashMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        files.put(folder.relativize(file), Files.readString(file, ISO_8859_1));
      }
    }
    KeyRemover remover = new KeyRemover();
    remover.placeholders.put(folder.toAbsolutePath().toString(), "{{folder}}");
    remover.placeholders.put(address, "{{address}}");
    remover.findKeys(PEM.matcher(String.join("\n", files.values())).results().toList());
    for (Map.Entry<Path, String> file : files.entrySet()) {
      Path copy = fixture.resolve(file.getKey());
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, remover.withoutKeys(file.getValue()), ISO_8859_1);
    }
    Files.writeString(fixture.resolve(FreshKeys.CERTIFICATES), remover.certificateFields(), UTF_8);
  }

  /** Numbers the certificates, and gives each key the number of its certificate. */
  private void findKeys(List<MatchResult> blocks) throws IOException, GeneralSecurityException {
    for (MatchResult block : blocks) {
      if (block.group(1).equals("CERTIFICATE")) {
        X509CertificateHolder certificate = new X509CertificateHolder(decode(block));
        if (!certificates.contains(certificate)) {
          certificates.add(certificate);
        }
        int number = certificates.indexOf(certificate);
        add(block.group(), "certificate", number);
        add(base64(certificate.getSubjectPublicKeyInfo().getEncoded()), "public-key", number);
        add(Hashing.sha256().hashBytes(decode(block)).toString(), "fingerprint", number);
      }
    }
    for (MatchResult block : blocks) {
      if (block.group(1).equals("PRIVATE KEY")) {
        add(block.group(), "private-key", ownerOf(decode(block)));
      }
    }
  }

  private void add(String text, String kind, int number) {
    placeholders.put(text, "{{%s %d}}".formatted(kind, number));
  }

  private int ownerOf(byte[] privateKey) throws IOException, GeneralSecurityException {
    KeyFactory keys = KeyFactory.getInstance("EC");
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.generatePrivate(new PKCS8EncodedKeySpec(privateKey)));
    byte[] signed = signature.sign();
    for (int i = 0; i < certificates.size(); i++) {
      byte[] publicKey = certificates.get(i).getSubjectPublicKeyInfo().getEncoded();
      signature.initVerify(keys.generatePublic(new X509EncodedKeySpec(publicKey)));
      if (signature.verify(signed)) {
        return i;
      }
    }
    throw new IllegalStateException("a private key has no certificate");
  }

  private String withoutKeys(String original) {
    String text =
        original
            .replaceAll("(\"expires\": \")[^\"]+", "$1{{expires}}")
            .replaceFirst("^(garrison-credentials 1 )\\d+", "$1{{length}}");
    for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
      text = text.replace(placeholder.getKey(), placeholder.getValue());
    }
    Preconditions.checkState(!text.contains("-----BEGIN"), "a PEM block of another kind is left");
    return text;
  }

  private String certificateFields() throws IOException {
    JsonArray list = new JsonArray();
    for (X509CertificateHolder certificate : certificates) {
      JsonObject fields = new JsonObject();
      fields.addProperty("subject", certificate.getSubject().toString());
      fields.addProperty("issuer", certificate.getIssuer().toString());
      fields.addProperty("serial", certificate.getSerialNumber().toString());
      fields.addProperty("extensions", base64(certificate.getExtensions().getEncoded()));
      list.add(fields);
    }
    return new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(list) + "\n";
  }

  /** Within JSON, a block's line breaks are escaped. */
  private static byte[] decode(MatchResult block) {
    return Base64.getMimeDecoder().decode(block.group(2).replace("\\n", ""));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
