package dev.garrison.cluster.link;

import dev.garrison.cluster.accounts.Account;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The bytes of a connection, in plain text or under TLS. No method blocks. Not thread-safe. */
interface ByteStream {
  /** More bytes than one record of TLS has, encrypted or not. */
  int RECORD = 18 << 10;

  /**
   * Reads bytes that have arrived.
   *
   * @param into has room for at least {@link #RECORD} bytes
   * @return their number; 0 if there are none until the socket is readable; -1 at the end
   */
  int read(ByteBuffer into) throws IOException;

  /** Takes as many bytes as there is room for, which may be none. */
  void write(ByteBuffer from) throws IOException;

  /** Passes the bytes taken on to the socket; returns false if some have to wait for room there. */
  default boolean flush() throws IOException {
    return true;
  }

  /** Writes what ends the stream, or says why it failed. A {@link #flush} has to follow. */
  default void finish() throws IOException {}

  /** Charges an account for each further record of TLS. Reading fails once it is cut off. */
  default void chargeTo(Account account) {}

  /** Whether the other end has begun a handshake of TLS. Any thread may ask. */
  default boolean hasSeenHandshake() {
    return false;
  }

  /** Frees native memory. The stream is not used afterwards. */
  default void release() {}
}
