package dev.garrison.runner.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageServerTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "GET /log, localhost:1, 200",
    "GET /report.html, 127.0.0.1:1, 200",
    "GET /log, evil.example:1, 403",
    "PUT /log, localhost:1, 403",
    "GET /../secret, localhost:1, 404",
    "GET /%2e%2e/secret, localhost:1, 404",
    "GET /link, localhost:1, 404",
    "GET /../report.html, localhost:1, 404"
  })
  void showsOnlyItsFolderAndOnlyHere(String request, String host, int status) throws IOException {
    Path root = Files.createDirectory(folder.resolve("root"));
    Files.writeString(root.resolve("log"), "text");
    Files.createSymbolicLink(
        root.resolve("link"), Files.writeString(folder.resolve("secret"), "text"));
    try (PageServer server =
            new PageServer("127.0.0.1:0", root, root, place -> Optional.of(new Html("<b>")));
        Socket socket =
            new Socket(InetAddress.getLoopbackAddress(), URI.create(server.url()).getPort())) {
      socket
          .getOutputStream()
          .write("%s HTTP/1.0\r\nHost: %s\r\n\r\n".formatted(request, host).getBytes(UTF_8));
      String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
      assertTrue(answer.startsWith("HTTP/1.1 " + status) && !answer.contains("<b>"), answer);
    }
  }

  @Test
  void refusesAnAddressThatOthersReach() {
    assertThrows(
        UserException.class, () -> new PageServer("0.0.0.0:0", folder, folder, RunPage::of));
  }
}
