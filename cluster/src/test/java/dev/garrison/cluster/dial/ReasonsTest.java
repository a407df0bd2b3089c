package dev.garrison.cluster.dial;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReasonsTest {
  @ParameterizedTest
  @CsvSource({
    "handshake timed out after 10000ms, the TLS handshake timed out",
    "OPENSSL_internal:TLSV1_ALERT_PROTOCOL_VERSION, TLS failed: OPENSSL",
    "OPENSSL_internal:DECRYPTION_FAILED_OR_BAD_RECORD_MAC, TLS failed: OPENSSL",
    "OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA, wrong certificate",
    "Received fatal alert: certificate_unknown, wrong certificate"
  })
  void blamesACertificateOnlyIfTheOtherEndDoes(String failure, String reason) {
    String said = Reasons.of(Status.UNAVAILABLE.withCause(new SSLHandshakeException(failure)));
    assertTrue(said.startsWith(reason), said);
  }
}
