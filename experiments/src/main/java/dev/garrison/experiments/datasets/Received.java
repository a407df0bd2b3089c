package dev.garrison.experiments.datasets;

import dev.garrison.core.files.UncheckedIo;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The part of a download that is here already. Writes what arrives and says now and then how far it
 * is. Any thread.
 */
final class Received {
  private static final Logger LOG = LogManager.getLogger();
  private static final int LINES = 4;
  private static final int KB = 1024;

  private final URI source;
  private final OutputStream out;
  private int connection;
  private long bytes;
  private long total;
  private boolean sendsParts;
  private long said;

  Received(URI source, OutputStream out) {
    this.source = source;
    this.out = out;
  }

  /** Logs nothing from now on; returns this. */
  synchronized Received withoutProgress() {
    said = Long.MAX_VALUE;
    return this;
  }

  /** Number of bytes. */
  synchronized long bytes() {
    return bytes;
  }

  /**
   * Begins a new connection; what others still bring is no longer written.
   *
   * @return its number
   */
  synchronized int connect() {
    return ++connection;
  }

  /** Takes what a server says about the rest: how long it is, and whether it sends parts. */
  synchronized void expect(HttpHeaders headers) {
    long rest = headers.firstValueAsLong("Content-Length").orElse(-1);
    total = rest < 0 ? -1 : bytes + rest;
    sendsParts = bytes > 0 || headers.firstValue("Accept-Ranges").equals(Optional.of("bytes"));
  }

  /** Whether another connection may bring the rest. */
  synchronized boolean canGoOn() {
    return sendsParts;
  }

  /** Writes what a connection brought. */
  synchronized void add(int from, byte[] chunk) {
    if (from != connection) {
      return;
    }
    UncheckedIo.run(() -> out.write(chunk));
    bytes += chunk.length;
    long reached = total > 0 ? LINES * bytes / total : 0;
    if (reached > said) {
      said = reached;
      LOG.info("{}: {} of {} KB", source, bytes / KB, total / KB);
    }
  }
}
