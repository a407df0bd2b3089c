package dev.garrison.cluster.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.base.Splitter;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A key that a node has made for itself. Only its public half travels, to {@link
 * CertificateAuthority#certify}. The channel must be authentic, but need not be secret. Immutable.
 */
public final class Enrolment {
  private final KeyPair keys = CertificateAuthority.newKeys(new SecureRandom());

  /** The public key, as one word. */
  public String request() {
    return Base64.getEncoder().encodeToString(keys.getPublic().getEncoded());
  }

  /** The private key, PEM, for an owner that must survive a restart. */
  public String privateKey() {
    return Pem.privateKey(keys.getPrivate());
  }

  /**
   * Completes the credentials.
   *
   * @param answer of the authority
   * @throws IllegalArgumentException if it is no answer to this request
   */
  public Credentials accept(String answer) {
    List<String> certificates =
        Splitter.on(' ')
            .splitToStream(answer)
            .map(word -> new String(Base64.getDecoder().decode(word), US_ASCII))
            .toList();
    if (certificates.size() != 2) {
      throw new IllegalArgumentException("expected 2 certificates, got " + certificates.size());
    }
    return new Credentials(
        certificates.get(0), certificates.get(1), Pem.privateKey(keys.getPrivate()));
  }

  static String answer(String authority, String certificate) {
    return Stream.of(authority, certificate)
        .map(pem -> Base64.getEncoder().encodeToString(pem.getBytes(US_ASCII)))
        .collect(Collectors.joining(" "));
  }

  static PublicKey key(String request) {
    try {
      return KeyFactory.getInstance("EC")
          .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(request)));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("not a public key on an elliptic curve", e);
    }
  }
}
