package dev.garrison.cluster.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManagerFactory;

/** Hands a member's certificate and private key to TLS. */
final class KeyManagers {
  private static final char[] PASSWORD = {};
  private static final String CIPHER = "PBEWithHmacSHA256AndAES_256";

  /**
   * The key store never leaves memory, so its encryption protects nothing. The default of 10,000
   * iterations would take most of the time of creating a context.
   */
  private static final PBEParameterSpec ONE_ITERATION = new PBEParameterSpec(new byte[8], 1);

  private KeyManagers() {}

  static KeyManagerFactory of(Credentials own) {
    PrivateKey key = Pem.privateKey("private key", own.privateKey());
    Certificate[] chain = {own.ownCertificate()};
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setEntry(
          "key",
          new KeyStore.PrivateKeyEntry(key, chain),
          new KeyStore.PasswordProtection(PASSWORD, CIPHER, ONE_ITERATION));
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, PASSWORD);
      return factory;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("this JDK cannot keep an EC key in a PKCS #12 store", e);
    }
  }
}
