package dev.garrison.cluster.listen;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.io.Closer;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;

/** Mock strangers, each at an address of its own on loopback. */
public final class ManyAddresses {
  private ManyAddresses() {}

  /** Returns the k-th address from 127.1.0.0 on. */
  static InetAddress address(int k) {
    return InetAddresses.fromInteger(0x7f010000 + k);
  }

  /** Asserts that a connection from 127.0.0.1 outlasts later ones that overfill a server's room. */
  public static void assertDisplaceOnlyEachOther(int port, int room) throws IOException {
    InetAddress server = InetAddress.getLoopbackAddress();
    try (Closer closer = Closer.create()) {
      Socket own = closer.register(new Socket(server, port));
      Socket first = closer.register(new Socket(server, port, address(1), 0));
      for (int k = 2; k <= room + 1; k++) {
        closer.register(new Socket(server, port, address(k), 0));
      }
      first.getInputStream().readAllBytes();
      own.setSoTimeout(50);
      assertThrows(SocketTimeoutException.class, own.getInputStream()::readAllBytes);
    }
  }
}
