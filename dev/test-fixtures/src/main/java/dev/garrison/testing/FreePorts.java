package dev.garrison.testing;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Ports for programs that have to be told one. Several test JVMs run at once, so each takes its
 * ports from a block of its own, below the range that the system hands out to other sockets.
 */
public final class FreePorts {
  private static final int FIRST = 20_000;
  private static final int END = 32_000;
  private static final int BLOCK = 500;

  /** Bound to the block's first port until this JVM ends, which keeps other JVMs out. */
  private static Socket claim;

  private static int offset;

  private FreePorts() {}

  /** Different ports that nobody listens at, on any address of this machine. */
  public static synchronized int[] take(int count) throws IOException {
    if (claim == null) {
      claim = claimBlock();
    }
    int[] ports = new int[count];
    for (int found = 0, tried = 1; found < count; tried++) {
      if (tried == BLOCK) {
        throw new BindException("no " + count + " free ports after " + claim.getLocalPort());
      }
      offset = offset % (BLOCK - 1) + 1;
      if (isFree(claim.getLocalPort() + offset)) {
        ports[found++] = claim.getLocalPort() + offset;
      }
    }
    return ports;
  }

  private static Socket claimBlock() throws IOException {
    for (int port = FIRST; port < END; port += BLOCK) {
      Socket socket = new Socket();
      try {
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
      } catch (BindException taken) {
        socket.close();
      }
    }
    throw new BindException("every block of ports from " + FIRST + " to " + END + " is taken");
  }

  private static boolean isFree(int port) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      // A port with a connection in TIME_WAIT is not free for every program
      socket.setReuseAddress(false);
      socket.bind(new InetSocketAddress(port));
      return true;
    } catch (BindException taken) {
      return false;
    }
  }
}
