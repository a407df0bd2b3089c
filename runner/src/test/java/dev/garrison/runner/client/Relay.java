package dev.garrison.runner.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An address at which one node is after another: its connections can be cut as a death cuts them.
 */
final class Relay implements AutoCloseable {
  private final ServerSocket listening = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile int port;

  /**
   * @param port of the first node
   */
  Relay(int port) throws IOException {
    this.port = port;
    start(this::accept);
  }

  int port() {
    return listening.getLocalPort();
  }

  /** Another node is here from now on, and all connections to the one before are gone. */
  void replace(int next) throws IOException {
    port = next;
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private void accept() throws IOException {
    while (true) {
      Socket near = listening.accept();
      Socket far = new Socket(InetAddress.getLoopbackAddress(), port);
      sockets.addAll(List.of(near, far));
      start(() -> near.getInputStream().transferTo(far.getOutputStream()));
      start(() -> far.getInputStream().transferTo(near.getOutputStream()));
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  private void start(Work work) {
    Thread thread =
        new Thread(() -> {
          try {
            work.run();
          } catch (IOException e) {
            // A socket that this closed, or whose other end did
            if (sockets.stream().noneMatch(Socket::isClosed) && !listening.isClosed()) {
              throw new UncheckedIOException(e);
            }
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    listening.close();
    replace(port);
  }
}
