package dev.garrison.cluster.dial;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;
import dev.garrison.cluster.wire.PeerText;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Explains why a connection failed or ended, in one line that helps the user. */
public final class Reasons {
  /** What the native transport puts before the system's error message. */
  private static final Pattern NATIVE =
      Pattern.compile("^\\w+\\([^)]*\\) failed with error\\(-?\\d+\\): ");

  /** What gRPC reports when a server that expects TLS receives plain text. */
  private static final Pattern CLOSED =
      Pattern.compile("Network closed for unknown reason|First received frame was not SETTINGS");

  private static final Pattern PROXY_STATUS = Pattern.compile(" => .*, status: (\\d{3})");

  /** The alerts of TLS that refuse a certificate, as the JDK and BoringSSL spell them. */
  private static final Pattern REFUSED =
      Pattern.compile("(?i)certificate|unknown_ca|access_denied");

  private Reasons() {}

  /**
   * Like {@link #of}, for a call that was never answered: a server that expects TLS closes
   * plain-text connections.
   *
   * @param status of a call that failed
   */
  public static String ofUnanswered(Status status) {
    String text = of(status);
    return CLOSED.matcher(text).lookingAt()
        ? "it ended the connection at once; if its cluster encrypts, leave --insecure out"
        : text;
  }

  /**
   * @param status of a call that failed, or that the other end ended
   */
  public static String of(Status status) {
    List<Throwable> causes =
        status.getCause() == null ? List.of() : Throwables.getCausalChain(status.getCause());
    for (Throwable cause : causes) {
      // Thrown by the check on this side, which explains the problem
      if (cause instanceof CertificateException) {
        return PeerText.clean(cause.getMessage());
      }
    }
    if (causes.stream().anyMatch(NotSslRecordException.class::isInstance)) {
      return "it does not encrypt: the cluster may have been deployed with --insecure";
    }
    for (Throwable cause : causes.stream().filter(one -> one.getMessage() != null).toList()) {
      Matcher proxy = PROXY_STATUS.matcher(cause.getMessage());
      if (cause instanceof SSLException) {
        return ofTls(cause.getMessage());
      } else if (cause instanceof ConnectException && proxy.find()) {
        return ofProxy(proxy.group(1));
      }
    }
    String text =
        causes.isEmpty() ? status.getDescription() : Iterables.getLast(causes).getMessage();
    if (text == null) {
      text =
          status.isOk()
              ? "it ended the connection"
              : "the connection ended without a reason (" + status.getCode() + ")";
    }
    return PeerText.clean(NATIVE.matcher(text).replaceFirst(""));
  }

  /**
   * Whether a reason only says that nobody listens there. That is normal, since the programs of a
   * run may start in any order.
   */
  public static boolean isAbsence(String reason) {
    return reason.startsWith("Connection refused");
  }

  private static String ofTls(String failure) {
    if (failure.contains("timed out")) {
      return "the TLS handshake timed out; the other end may be overloaded, or another program may have that port";
    }
    return REFUSED.matcher(failure).find()
        ? "wrong certificate: the other end refuses this one, and says why in its own output"
        : "TLS failed: " + PeerText.clean(failure);
  }

  private static String ofProxy(String status) {
    String remedy =
        switch (status) {
          case "403" -> "ask its administrator to allow the server's host and port";
          case "407" -> "give its user and password as http://USER:PASSWORD@HOST:PORT";
          default -> "check that it can reach the server";
        };
    return "the proxy answered with status " + status + "; " + remedy;
  }
}
