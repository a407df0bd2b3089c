package dev.garrison.runner.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageServerTest {
  @TempDir private Path folder;

  private PageServer serve() throws IOException {
    Path root = Files.createDirectory(folder.resolve("root"));
    Html page = new Html("<b>");
    for (String name : List.of("log", "a b&c's.log", "model.ckpt-1", "unlinked.log")) {
      Files.writeString(root.resolve(name), "text");
    }
    Files.createSymbolicLink(
        root.resolve("out.log"), Files.writeString(folder.resolve("outer.log"), "text"));
    Files.createSymbolicLink(root.resolve("in.log"), root.resolve("model.ckpt-1"));
    for (String name :
        List.of("log", "a b&c's.log", "model.ckpt-1", "out.log", "in.log", "../outer.log")) {
      page.paragraph(Html.link(name, name));
    }
    return new PageServer(
        "127.0.0.1:0",
        root,
        root,
        place -> Optional.of(page),
        file -> file.toString().endsWith("log"),
        Map.of());
  }

  /** Sends a request in which {@code /KEY/} stands for the secret path. */
  private static String ask(PageServer server, String request, String host) throws IOException {
    URI url = URI.create(server.url());
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), url.getPort())) {
      String line = request.replace("/KEY/", url.getPath());
      socket
          .getOutputStream()
          .write("%s HTTP/1.0\r\nHost: %s\r\n\r\n".formatted(line, host).getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET /KEY/, localhost:1, 302",
    "GET /KEY/log, localhost:1, 200",
    "GET /KEY/a%20b&c%27s.log, localhost:1, 200",
    "GET /KEY/report.html, 127.0.0.1:1, 200",
    "GET /, localhost:1, 404",
    "GET /log, localhost:1, 404",
    "GET /report.html, localhost:1, 404",
    "GET /00000000000000000000000000000000/report.html, localhost:1, 404",
    "GET /KEY/log, evil.example:1, 403",
    "PUT /KEY/log, localhost:1, 403",
    "GET /KEY/model.ckpt-1, localhost:1, 404",
    "GET /KEY/unlinked.log, localhost:1, 404",
    "GET /KEY/../outer.log, localhost:1, 404",
    "GET /KEY/%2e%2e/outer.log, localhost:1, 404",
    "GET /KEY/out.log, localhost:1, 404",
    "GET /KEY/in.log, localhost:1, 404",
    "GET /KEY/../report.html, localhost:1, 404"
  })
  void servesOnlyItsPageAndAllowedLinksAndOnlyWithTheSecret(String request, String host, int status)
      throws IOException {
    try (PageServer server = serve()) {
      String page = ask(server, "GET /KEY/report.html", "localhost:1");
      assertTrue(page.contains("<p>model.ckpt-1</p>") && page.contains("href=\"./log\""), page);

      String answer = ask(server, request, host);
      assertTrue(answer.startsWith("HTTP/1.1 " + status) && !answer.contains("<b>"), answer);
      assertTrue(answer.contains("no-referrer"), answer);
      assertFalse(answer.contains(URI.create(server.url()).getPath()), answer);
    }
  }

  @Test
  void refusesAnAddressThatOthersReach() {
    assertThrows(
        UserException.class,
        () -> new PageServer("0.0.0.0:0", folder, folder, RunPage::of, file -> false, Map.of()));
  }
}
