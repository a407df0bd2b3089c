package dev.garrison.tools.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * An HTTP proxy to one loopback port, whatever is asked for. It can drop all traffic in silence.
 */
final class Tunnel implements AutoCloseable {
  final List<String> requests = new CopyOnWriteArrayList<>();
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Closeable> sockets = new CopyOnWriteArrayList<>(List.of(server));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile long silentUntil = System.nanoTime();

  Tunnel(int target) throws IOException {
    var unused =
        threads.submit(() -> {
          while (true) {
            Socket client = server.accept();
            sockets.add(client);
            var unusedToo = threads.submit(() -> connect(client, target));
          }
        });
  }

  int port() {
    return server.getLocalPort();
  }

  void partition(Duration length) {
    silentUntil = System.nanoTime() + length.toNanos();
  }

  private Void connect(Socket client, int target) throws IOException {
    try (client;
        Socket far = new Socket(InetAddress.getLoopbackAddress(), target)) {
      new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
          .lines()
          .takeWhile(line -> !line.isEmpty())
          .forEach(requests::add);
      client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
      var unused = threads.submit(() -> copy(far, client));
      return copy(client, far);
    }
  }

  private Void copy(Socket from, Socket to) throws IOException {
    try (to) {
      to.setTcpNoDelay(true);
      byte[] bytes = new byte[8192];
      for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
        if (System.nanoTime() - silentUntil > 0) {
          to.getOutputStream().write(bytes, 0, count);
        }
      }
      return null;
    }
  }

  @Override
  public void close() throws IOException {
    for (Closeable socket : sockets) {
      socket.close();
    }
    threads.shutdown();
  }
}
