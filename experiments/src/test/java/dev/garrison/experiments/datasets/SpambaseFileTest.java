package dev.garrison.experiments.datasets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import com.google.common.net.InetAddresses;
import com.sun.net.httpserver.HttpServer;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpambaseFileTest {
  private static final String ROWS = "0.5,1\n";

  @TempDir private Path home;
  private HttpServer publisher;

  @BeforeEach
  void publish() throws IOException {
    publisher =
        HttpServer.create(new InetSocketAddress(InetAddresses.forString("127.0.0.1"), 0), 0);
    publisher.createContext(
        "/uci/spambase.data",
        exchange -> {
          exchange.sendResponseHeaders(200, ROWS.length());
          exchange.getResponseBody().write(ROWS.getBytes(UTF_8));
          exchange.close();
        });
    publisher.start();
  }

  @AfterEach
  void stop() {
    publisher.stop(0);
  }

  private Path locate(Optional<Path> dataDir, String remoteFolder) {
    URI folder = URI.create("http://127.0.0.1:" + publisher.getAddress().getPort() + remoteFolder);
    Checksum checksum = Checksum.ofFile(Hashing.sha256().hashString(ROWS, UTF_8).toString());
    return SpambaseFile.locate(
        new UserFolders(dataDir, home.resolve("cache")),
        new RemoteFile("spambase.data", ImmutableList.of(folder), checksum));
  }

  @Test
  void itIsDownloadedOnce() throws IOException {
    Path file = locate(Optional.empty(), "/uci/");
    assertEquals(ROWS, Files.readString(file));
    assertEquals(file, locate(Optional.empty(), "/gone/"));
  }

  @Test
  void aFailedDownloadSaysWhereToPutTheFile() {
    String message =
        assertThrows(UserException.class, () -> locate(Optional.empty(), "/gone/")).getMessage();
    assertTrue(message.endsWith("and put it into " + home.resolve("cache/spambase")), message);
  }

  @Test
  void anotherTableOfThatNameIsRefused() throws IOException {
    Path file = Files.writeString(home.resolve("spambase.data"), ROWS);
    assertEquals(file, locate(Optional.of(home), "/gone/"));
    Files.writeString(file, "0.5,0\n");
    String message =
        assertThrows(UserException.class, () -> locate(Optional.of(home), "/uci/")).getMessage();
    assertTrue(message.startsWith(file + ": is not the published Spambase"), message);
  }
}
