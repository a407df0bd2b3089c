package dev.garrison.cluster.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts valid certificates from the cluster's authority that name an expected slot. The JDK's
 * checks (signature, dates, purpose, host name) come first. Any thread.
 */
final class SlotTrustManager extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager authority;
  private final String cluster;
  private final Predicate<TaskId> expected;
  private final String description;
  private final Consumer<String> refused;
  private final X509Certificate issuer;

  /**
   * @param expected accepts the slots that may be at the other end
   * @param description of these slots, for messages
   * @param refused receives the reason for each refusal
   */
  SlotTrustManager(
      Credentials own, Predicate<TaskId> expected, String description, Consumer<String> refused) {
    this.issuer = own.authorityCertificate();
    this.refused = refused;
    this.authority = trusting(issuer);
    this.cluster = own.cluster();
    this.expected = expected;
    this.description = description;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain[0], () -> authority.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain[0], () -> authority.checkServerTrusted(chain, type, engine));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain[0], () -> authority.checkClientTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain[0], () -> authority.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain[0], () -> authority.checkClientTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain[0], () -> authority.checkServerTrusted(chain, type));
  }

  /** Empty, so that the list of trusted issuers is not disclosed. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }

  /** The JDK's check of a certificate. */
  private interface Check {
    void run() throws CertificateException;
  }

  private void check(X509Certificate certificate, Check chain) throws CertificateException {
    try {
      chain.run();
      checkSlot(certificate);
    } catch (CertificateException e) {
      CertificateException explained =
          new CertificateException("wrong certificate: " + explanation(certificate, e), e);
      refused.accept(explained.getMessage());
      throw explained;
    }
  }

  /**
   * Explains a refusal more clearly than the JDK. For a certificate of another authority, repeats
   * nothing from its contents.
   */
  private String explanation(X509Certificate certificate, CertificateException reason) {
    try {
      certificate.verify(issuer.getPublicKey());
    } catch (GeneralSecurityException e) {
      return "another authority issued it; train with the credentials that the cluster was deployed"
          + " with, or deploy it again";
    }
    Instant now = Instant.now();
    Instant end = certificate.getNotAfter().toInstant();
    Instant begin = certificate.getNotBefore().toInstant();
    if (now.isAfter(end)) {
      return "it ended at " + end + "; deploy the cluster again to renew it";
    }
    if (now.isBefore(begin)) {
      return "it begins at " + begin + "; the clock here or there is wrong";
    }
    return reason.getMessage();
  }

  private void checkSlot(X509Certificate certificate) throws CertificateException {
    Identity identity = Identity.of(certificate);
    if (!identity.cluster().equals(cluster)) {
      throw new CertificateException(
          "it is of cluster " + identity.cluster() + ", expected cluster " + cluster);
    }
    if (!expected.test(identity.slot())) {
      throw new CertificateException(
          "it is that of " + identity.slot() + ", expected " + description);
    }
  }

  static X509ExtendedTrustManager trusting(X509Certificate authority) {
    try {
      KeyStore anchors = KeyStore.getInstance(KeyStore.getDefaultType());
      anchors.load(null, null);
      anchors.setCertificateEntry("authority", authority);
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(anchors);
      for (TrustManager manager : factory.getTrustManagers()) {
        if (manager instanceof X509ExtendedTrustManager extended) {
          return extended;
        }
      }
      throw new IllegalStateException("this JDK has no PKIX trust manager");
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("every JDK validates certificates", e);
    }
  }
}
