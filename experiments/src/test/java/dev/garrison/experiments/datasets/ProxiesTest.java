package dev.garrison.experiments.datasets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxiesTest {
  private static final byte[] CONTENT = {1, 2, 3};

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "https://data.test/a, :1",
    "http://data.test/a, :2",
    "https://in.lab.test/, DIRECT",
    "http://localhost/, DIRECT"
  })
  void eachSchemeHasItsVariable(URI target, String expected) {
    Proxies proxies =
        new Proxies(
            Map.of(
                "HTTPS_PROXY",
                "http://127.0.0.1:1",
                "http_proxy",
                "127.0.0.1:2",
                "no_proxy",
                ".lab.test"));
    String chosen = proxies.select(target).get(0).toString();
    assertTrue(chosen.endsWith(expected), chosen);
  }

  @Test
  void theProxyGetsItsPasswordWhichNoErrorShows() throws IOException {
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String right = "Basic " + Base64.getEncoder().encodeToString("me:s@cret".getBytes(UTF_8));
    proxy.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Proxy-Authenticate", "Basic realm=\"lab\"");
          exchange.sendResponseHeaders(
              right.equals(exchange.getRequestHeaders().getFirst("Proxy-Authorization"))
                  ? 200
                  : 407,
              CONTENT.length);
          exchange.getResponseBody().write(CONTENT);
          exchange.close();
        });
    proxy.start();
    try {
      int port = proxy.getAddress().getPort();
      URI source = URI.create("http://127.0.0.2:" + port + "/file");
      assertArrayEquals(CONTENT, fetch("me:s%40cret@127.0.0.1:" + port, source));
      String message =
          assertThrows(IOException.class, () -> fetch("me:guess@127.0.0.1:" + port, source))
              .getMessage();
      assertTrue(
          message.startsWith("through the proxy 127.0.0.1:" + port) && !message.contains("guess"),
          message);
    } finally {
      proxy.stop(0);
    }
  }

  private byte[] fetch(String proxy, URI source) throws IOException {
    Path file = folder.resolve("file");
    new Download(Duration.ofMinutes(2), Map.of("http_proxy", proxy))
        .fetch(source, file, Checksum.ofFile(Hashing.sha256().hashBytes(CONTENT).toString()));
    return Files.readAllBytes(file);
  }
}
