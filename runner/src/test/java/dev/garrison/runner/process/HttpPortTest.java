package dev.garrison.runner.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.io.ByteSource;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpPortTest {
  private static final InetSocketAddress ANY =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final Duration SHORT = Duration.ofMillis(50);
  private static final Duration LONG = Duration.ofHours(1);

  private static Socket ask(HttpPort port, String request) throws IOException {
    Socket client = new Socket(port.address().getAddress(), port.address().getPort());
    client.setSoTimeout(300_000);
    client.getOutputStream().write(request.getBytes(UTF_8));
    return client;
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET / HTTP/1.1\r\n", "GET / HTTP/1.1\r\nContent-Length: 9\r\n\r\n"})
  void aRequestThatBreaksOffIsDropped(String request) throws IOException {
    try (HttpPort port =
            new HttpPort(ANY, exchange -> exchange.sendResponseHeaders(200, -1), SHORT, LONG);
        Socket client = ask(port, request)) {
      assertTrue(isClosedWithoutAnAnswer(client));
    }
  }

  private static boolean isClosedWithoutAnAnswer(Socket client) throws IOException {
    try {
      return client.getInputStream().read() == -1;
    } catch (SocketException resetBeforeTheRequestWasRead) {
      return true;
    }
  }

  @Test
  void aClientThatStopsReadingIsDropped() throws Exception {
    CompletableFuture<IOException> dropped = new CompletableFuture<>();
    ByteSource endless = ByteSource.concat(Iterables.cycle(ByteSource.wrap(new byte[8192])));
    HttpHandler handler =
        exchange -> {
          try {
            HttpPort.send(exchange, 200, "text/plain", endless, 0);
          } catch (IOException e) {
            dropped.complete(e);
          }
        };
    try (HttpPort port = new HttpPort(ANY, handler, LONG, SHORT)) {
      Socket client = ask(port, "GET / HTTP/1.1\r\n\r\n");
      try (client) {
        assertNotNull(dropped.get(5, MINUTES));
      }
    }
  }
}
