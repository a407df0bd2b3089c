package dev.garrison.cluster.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateNamesTest {

  private final CertificateAuthority authority = CertificateAuthority.create("ab");
  private final Credentials own = authority.issue(new TaskId("workers", 0));

  @ParameterizedTest
  @CsvSource({"garrison:cd/workers/1, it is of cluster cd", "garrison:ab/%20/01, names no slot"})
  void theRightSignatureDoesNotExcuseAWrongName(String uri, String reason) throws Exception {
    List<String> refusals = new ArrayList<>();
    SlotTrustManager trust = new SlotTrustManager(own, slot -> true, "any slot", refusals::add);
    trust.checkClientTrusted(new X509Certificate[] {signed("garrison:ab/workers/1")}, "EC");
    X509Certificate[] wrong = {signed(uri)};
    assertThrows(CertificateException.class, () -> trust.checkClientTrusted(wrong, "EC"));
    assertThrows(CertificateException.class, () -> trust.checkServerTrusted(wrong, "ECDHE_ECDSA"));
    assertEquals(2, refusals.size());
    refusals.forEach(message -> assertTrue(message.contains(reason), message));
  }

  @Test
  void aMalformedEscapeNamesNoSlot() throws Exception {
    X509Certificate certificate = signed("garrison:ab/%zz/1");
    assertThrows(CertificateException.class, () -> Identity.of(certificate));
  }

  @Test
  void anAuthorityHasTheNameOfACluster() throws Exception {
    assertThrows(IllegalArgumentException.class, () -> CertificateAuthority.create("ab,O=other"));
    String other = Pem.certificate(signed("garrison:ab/workers/1").getEncoded());
    assertEquals(
        "authority: not a cluster's: CN=other",
        assertThrows(
                IllegalArgumentException.class,
                () -> CertificateAuthority.of(other, own.privateKey()))
            .getMessage());
  }

  @Test
  void aSlotHasAJobAndNoNegativeIndex() {
    assertThrows(IllegalArgumentException.class, () -> new TaskId("", 0));
    assertThrows(IllegalArgumentException.class, () -> new TaskId("workers", -1));
  }

  private X509Certificate signed(String uri) throws Exception {
    X509Certificate usual = own.ownCertificate();
    PrivateKey key = Pem.privateKey("key", authority.privateKey());
    byte[] encoded =
        new JcaX509v3CertificateBuilder(
                own.authorityCertificate(),
                usual.getSerialNumber(),
                usual.getNotBefore(),
                usual.getNotAfter(),
                new X500Principal("CN=other"),
                usual.getPublicKey())
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, uri)))
            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(key))
            .getEncoded();
    return Pem.certificate("certificate", Pem.certificate(encoded));
  }
}
