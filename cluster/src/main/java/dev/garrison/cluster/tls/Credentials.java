package dev.garrison.cluster.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.io.ByteStreams;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/**
 * The certificate and key of one member of a cluster, and the authority by which it recognizes the
 * others. Immutable; contains a secret, which {@link #toString} leaves out.
 *
 * @param authority certificate of the cluster's authority, PEM
 * @param certificate the member's own certificate, signed by the authority, PEM
 * @param privateKey of the certificate, PEM (PKCS #8), on an elliptic curve
 */
public record Credentials(String authority, String certificate, String privateKey) {
  private static final String HEADER = "garrison-credentials 1 ";
  private static final int LARGEST = 1 << 16;

  /**
   * Checks that the three belong together, but not that the certificate is currently valid.
   *
   * @throws IllegalArgumentException with a message that does not contain the key
   */
  public Credentials {
    authority = authority.strip() + "\n";
    certificate = certificate.strip() + "\n";
    privateKey = privateKey.strip() + "\n";
    X509Certificate own = Pem.certificate("certificate", certificate);
    checkSignature(own, Pem.certificate("authority", authority));
    checkKey(own, Pem.privateKey("private key", privateKey));
    try {
      Identity.of(own);
    } catch (CertificateException e) {
      throw new IllegalArgumentException("certificate: " + e.getMessage(), e);
    }
  }

  /** The slot that the certificate names. */
  public TaskId slot() {
    return identity().slot();
  }

  /** Id of the cluster that the certificate names, hexadecimal. */
  public String cluster() {
    return identity().cluster();
  }

  /**
   * Reads what {@link #write} wrote and not a byte more, since the stream may continue.
   *
   * @throws EOFException if the stream ends too early
   * @throws IOException if the stream contains something else, or cannot be read
   */
  public static Credentials read(InputStream in) throws IOException {
    String header = line(in);
    String length = header.startsWith(HEADER) ? header.substring(HEADER.length()) : "";
    if (!length.matches("[1-9][0-9]{0,4}") || Integer.parseInt(length) > LARGEST) {
      throw new StreamCorruptedException("credentials: expected \"" + HEADER + "LENGTH\"");
    }
    byte[] bytes = new byte[Integer.parseInt(length)];
    ByteStreams.readFully(in, bytes);
    String[] blocks = new String(bytes, US_ASCII).split("(?<=-----\n)(?=-----BEGIN )", -1);
    if (blocks.length != 3) {
      throw new StreamCorruptedException(
          "credentials: expected 3 PEM blocks, got " + blocks.length);
    }
    try {
      return new Credentials(blocks[0], blocks[1], blocks[2]);
    } catch (IllegalArgumentException e) {
      throw (IOException)
          new StreamCorruptedException("credentials: " + e.getMessage()).initCause(e);
    }
  }

  /** Writes {@link #toBytes}; does not flush. */
  public void write(OutputStream out) throws IOException {
    out.write(toBytes());
  }

  /** Returns one block of text that starts with its length. */
  public byte[] toBytes() {
    String text = authority + certificate + privateKey;
    return (HEADER + text.getBytes(US_ASCII).length + "\n" + text).getBytes(US_ASCII);
  }

  /** The slot and the cluster, without the key. */
  @Override
  public String toString() {
    return "credentials of " + slot() + " in cluster " + cluster();
  }

  X509Certificate ownCertificate() {
    return Pem.certificate("certificate", certificate);
  }

  X509Certificate authorityCertificate() {
    return Pem.certificate("authority", authority);
  }

  Identity identity() {
    try {
      return Identity.of(ownCertificate());
    } catch (CertificateException e) {
      throw new AssertionError("checked when constructed", e);
    }
  }

  private static void checkSignature(X509Certificate own, X509Certificate authority) {
    try {
      own.verify(authority.getPublicKey());
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("certificate: not signed by the authority", e);
    }
  }

  private static void checkKey(X509Certificate own, PrivateKey key) {
    boolean fits;
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(own.getPublicKey());
      fits = signature.verify(signed);
    } catch (GeneralSecurityException e) {
      fits = false;
    }
    if (!fits) {
      throw new IllegalArgumentException("private key: not that of the certificate");
    }
  }

  private static String line(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int b = in.read(); b != '\n'; b = in.read()) {
      if (b < 0) {
        throw new EOFException("credentials: the stream ended before them");
      }
      line.write(b);
      if (line.size() > HEADER.length() + 5) {
        break;
      }
    }
    return line.toString(US_ASCII);
  }
}
