package dev.garrison.cluster.link;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.accounts.FrameCounter;
import dev.garrison.cluster.tls.KeyUpdates;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * Moves bytes between a socket and a TLS engine, which does all cryptography and checks the
 * certificates. Reading advances the handshake. Nothing is read or written before the other end is
 * authenticated, and until then the buffers are small. They never grow after that.
 */
final class TlsStream implements ByteStream {
  private static final int RECEIVED_BYTES = 128 << 10;
  private static final int SEALED_BYTES = 384 << 10;

  /** The range of a record's first byte, which is its content type (RFC 8446, section 5.1). */
  private static final int MIN_CONTENT_TYPE = 20;

  private static final int MAX_CONTENT_TYPE = 23;

  private final ByteChannel socket;
  private final SSLEngine engine;
  private final KeyUpdates keyUpdates;
  private final NativeBuffers buffers = new NativeBuffers();
  private final ByteBuffer nothing = ByteBuffer.allocate(0);

  /** Encrypted bytes from the socket, between position and limit. */
  private ByteBuffer received = ByteBuffer.allocate(RECORD).flip();

  /** Encrypted bytes for the socket, between {@link #flushed} and the position. */
  private ByteBuffer sealed = ByteBuffer.allocate(2 * RECORD);

  private int flushed;
  private boolean started;
  private volatile boolean sawRecord;
  private boolean authenticated;
  private final FrameCounter records = FrameCounter.tls();
  private Optional<Account> account = Optional.empty();

  /**
   * Takes over an engine that has not begun its handshake.
   *
   * @param socket does not block; closed by the caller
   */
  TlsStream(ByteChannel socket, SSLEngine engine) {
    this.socket = socket;
    this.engine = engine;
    this.keyUpdates = new KeyUpdates(engine);
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    if (!started) {
      started = true;
      engine.beginHandshake();
    }
    // The socket is read only once, so that endless records without data cannot hold the thread
    boolean filled = false;
    while (true) {
      SSLEngineResult result = engine.unwrap(received, into);
      boolean closed = result.getStatus() == Status.CLOSED;
      boolean served = !closed && serve(result.getHandshakeStatus());
      if (result.bytesProduced() > 0) {
        requireAuthenticated();
        if (keyUpdates.requestAfter(result.bytesProduced())) {
          serve(engine.getHandshakeStatus());
        }
        return result.bytesProduced();
      } else if (closed) {
        return -1;
      } else if (result.getStatus() == Status.BUFFER_OVERFLOW) {
        throw new SSLException("a record is too long");
      } else if (result.bytesConsumed() == 0 && !served) {
        int count = filled ? 0 : fill();
        if (count <= 0) {
          return count;
        }
        filled = true;
      }
    }
  }

  private int fill() throws IOException {
    if (!received.compact().hasRemaining()) {
      throw new SSLException("a record is too long");
    }
    int count = socket.read(received);
    received.flip();
    long cost =
        records.cost(received.slice(received.limit() - Math.max(0, count), Math.max(0, count)));
    if (account.isPresent() && !account.get().charge(cost)) {
      throw new IOException(account.get().whyCutOff());
    }
    if (count > 0 && !sawRecord) {
      sawRecord = true;
      if (received.get(0) < MIN_CONTENT_TYPE || received.get(0) > MAX_CONTENT_TYPE) {
        throw new NotSslRecordException("not a record of TLS");
      }
    }
    return count;
  }

  /**
   * Does what the engine needs for a handshake, an alert or a change of keys.
   *
   * @return whether that was anything
   */
  private boolean serve(HandshakeStatus first) throws SSLException {
    boolean served = false;
    HandshakeStatus status = first;
    while (status == HandshakeStatus.NEED_TASK || status == HandshakeStatus.NEED_WRAP) {
      if (status == HandshakeStatus.NEED_TASK) {
        runTask();
        served = true;
        status = engine.getHandshakeStatus();
      } else {
        SSLEngineResult result = seal(nothing);
        served |= result.bytesProduced() > 0;
        status = result.getHandshakeStatus();
      }
    }
    if (status == HandshakeStatus.FINISHED || status == HandshakeStatus.NOT_HANDSHAKING) {
      requireAuthenticated();
    }
    return served;
  }

  private void runTask() throws SSLException {
    Runnable task = engine.getDelegatedTask();
    if (task == null) {
      throw new SSLException("the handshake makes no progress");
    }
    task.run();
  }

  private void requireAuthenticated() throws SSLException {
    if (!authenticated) {
      // Throws unless the handshake has verified a certificate
      var unused = engine.getSession().getPeerCertificates();
      authenticated = true;
      received = buffers.allocate(RECEIVED_BYTES).put(received).flip();
      sealed = buffers.allocate(SEALED_BYTES).put(sealed.flip());
    }
  }

  @Override
  public void write(ByteBuffer from) throws IOException {
    // The room of one record is left for the engine's own messages
    while (authenticated && from.hasRemaining() && sealed.remaining() >= 2 * RECORD) {
      SSLEngineResult result = seal(from);
      if (!serve(result.getHandshakeStatus()) && result.bytesProduced() == 0) {
        throw new SSLException("nothing can be encrypted");
      }
    }
  }

  private SSLEngineResult seal(ByteBuffer from) throws SSLException {
    SSLEngineResult result = engine.wrap(from, sealed);
    boolean stuck =
        result.bytesProduced() == 0 && result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP;
    if (result.getStatus() == Status.CLOSED) {
      throw new SSLException("the connection is closed");
    } else if (result.getStatus() != Status.OK || stuck) {
      throw new SSLException("the other end does not read the answers to its messages");
    }
    return result;
  }

  @Override
  public boolean flush() throws IOException {
    if (flushed < sealed.position()) {
      flushed += socket.write(sealed.slice(flushed, sealed.position() - flushed));
    }
    if (flushed < sealed.position()) {
      return false;
    }
    flushed = 0;
    sealed.clear();
    return true;
  }

  @Override
  public void finish() throws IOException {
    engine.closeOutbound();
    engine.wrap(nothing, sealed);
  }

  @Override
  public void chargeTo(Account member) {
    account = Optional.of(member);
  }

  @Override
  public boolean hasSeenHandshake() {
    return sawRecord;
  }

  @Override
  public void release() {
    buffers.free();
    ReferenceCountUtil.release(engine);
  }
}
