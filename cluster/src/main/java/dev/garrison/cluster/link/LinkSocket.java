package dev.garrison.cluster.link;

import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import dev.garrison.cluster.accounts.Account;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/** A connected socket with its TLS and its reader. Used only by its link's thread. */
final class LinkSocket implements Closeable {
  /** Time for the last bytes to leave, and for the other end to hang up. */
  private static final Duration LINGER = Duration.ofSeconds(2);

  private final SocketChannel channel;
  private final Poller poller;
  private final ByteStream stream;
  private final MessageReader reader;
  private final long greetingDeadline;

  private LinkSocket(SocketChannel channel, Poller poller, ByteStream stream, Timing timing) {
    this.channel = channel;
    this.poller = poller;
    this.stream = stream;
    this.reader = new MessageReader(stream);
    this.greetingDeadline = System.nanoTime() + timing.greeting().toNanos();
  }

  /**
   * Takes over a channel, and closes it if that fails.
   *
   * @param tls makes the engine; empty for plain text
   */
  static LinkSocket of(
      SocketChannel channel, Optional<Supplier<SSLEngine>> tls, Poller poller, Timing timing)
      throws IOException {
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
      ByteStream stream =
          tls.isPresent() ? new TlsStream(channel, tls.get().get()) : new PlainStream(channel);
      return new LinkSocket(channel, poller, stream, timing);
    } catch (IOException | RuntimeException | Error e) {
      channel.close();
      throw e;
    }
  }

  /** As {@link ByteStream#chargeTo}. */
  void chargeTo(Account account) {
    stream.chargeTo(account);
  }

  MessageReader reader() {
    return reader;
  }

  /** Whether the other end has begun a handshake of TLS. Any thread may ask. */
  boolean hasSeenHandshake() {
    return stream.hasSeenHandshake();
  }

  /**
   * Sends a few bytes of the greeting and receives others, after the handshake of TLS.
   *
   * @param count of the bytes to receive, at most {@link MessageReader#MAX_GREETING}
   * @throws java.net.SocketTimeoutException if the time for the greeting is over
   */
  ByteBuffer exchange(byte[] send, int count) throws IOException {
    ByteBuffer unsent = ByteBuffer.wrap(send);
    while (true) {
      boolean arrived = reader.has(count);
      stream.write(unsent);
      boolean flushed = stream.flush();
      if (arrived && flushed && !unsent.hasRemaining()) {
        return reader.take(count);
      }
      int operations = (arrived ? 0 : OP_READ) | (arrived || !flushed ? OP_WRITE : 0);
      poller.awaitOrFail(channel, operations, greetingDeadline);
    }
  }

  /** Writes some of a queue; returns false if more is left for when the socket is writable. */
  boolean write(SendQueue queue) throws IOException {
    return queue.writeTo(stream);
  }

  /** Waits until the socket is readable or writable as chosen, a time has come, or it is woken. */
  void await(boolean readable, boolean writable, long until) throws IOException {
    poller.await(channel, (readable ? OP_READ : 0) | (writable ? OP_WRITE : 0), until);
  }

  /**
   * Sends the rest of a queue and any alert of TLS, and discards what arrives until the other end
   * hangs up. Closing with unread bytes would reset the connection, and could lose the reason.
   */
  void linger(SendQueue queue) throws IOException {
    long deadline = System.nanoTime() + LINGER.toNanos();
    while (!queue.writeTo(stream) && System.nanoTime() - deadline < 0) {
      await(false, true, deadline);
    }
    stream.finish();
    while (!stream.flush() && System.nanoTime() - deadline < 0) {
      await(false, true, deadline);
    }
    channel.shutdownOutput();
    ByteBuffer discarded = ByteBuffer.allocate(ByteStream.RECORD);
    while (channel.read(discarded.clear()) >= 0 && System.nanoTime() - deadline < 0) {
      await(true, false, deadline);
    }
  }

  /** Makes {@link #close} drop what the system has not sent yet, which frees a slow link. */
  void dropUnsent() throws IOException {
    channel.setOption(StandardSocketOptions.SO_LINGER, 0);
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      reader.release();
      stream.release();
    }
  }
}
