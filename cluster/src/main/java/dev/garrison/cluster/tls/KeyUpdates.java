package dev.garrison.cluster.tls;

import io.grpc.netty.shaded.io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import java.security.Security;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Has the JDK's TLS ask for new keys well before its limit. At the limit, the JDK asks again for
 * every record that it reads until the answer arrives (JDK-8329548), and BoringSSL ends a
 * connection after 32 such requests in a row. Not thread-safe.
 */
public final class KeyUpdates {
  /** A limit in the security property {@code jdk.tls.keyLimits}, as a power of two or in full. */
  private static final Pattern LIMIT = Pattern.compile("(?i)KeyUpdate\\s+(2\\^)?(\\d+)");

  /** The rest of the limit is for the bytes that are on their way while the request travels. */
  private static final int REQUESTS_PER_LIMIT = 4;

  private final SSLEngine engine;
  private final long interval;
  private long sinceRequest;

  /** Watches an engine; with BoringSSL, it never asks for anything. */
  public KeyUpdates(SSLEngine engine) {
    this.engine = engine;
    this.interval =
        engine instanceof ReferenceCountedOpenSslEngine
            ? Long.MAX_VALUE
            : lowestLimit(Security.getProperty("jdk.tls.keyLimits")) / REQUESTS_PER_LIMIT;
  }

  /** Returns the fewest bytes that any cipher may read with one key. The property may be null. */
  public static long lowestLimit(String property) {
    double lowest = Double.POSITIVE_INFINITY;
    Matcher limits = LIMIT.matcher(Objects.requireNonNullElse(property, ""));
    while (limits.find()) {
      double number = Double.parseDouble(limits.group(2));
      lowest = Math.min(lowest, limits.group(1) == null ? number : StrictMath.pow(2, number));
    }
    return (long) lowest;
  }

  /** Counts bytes that were read; returns true if the engine then has a request to send. */
  public boolean requestAfter(int bytes) throws SSLException {
    sinceRequest += bytes;
    if (sinceRequest < interval) {
      return false;
    }
    sinceRequest = 0;
    engine.beginHandshake();
    return true;
  }
}
