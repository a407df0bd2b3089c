package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DownloadTest {
  private static final byte[] PLAIN = IdxSamples.images(200, 28, 28);
  private static final String SHA256 = Hashing.sha256().hashBytes(PLAIN).toString();

  private static final Checksum CHECKSUM = Checksum.ofUnpacked(SHA256);

  @TempDir Path folder;

  private final Download download = new Download(Duration.ofMinutes(2));
  private HttpServer server;
  private Path target;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
    target = folder.resolve("file.gz");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void bringsTheFileAndLeavesNothingElse() throws IOException {
    byte[] gzip = IdxSamples.gzip(PLAIN);
    serve(gzip, gzip.length);
    download.fetch(source(), target, CHECKSUM);
    assertArrayEquals(gzip, Files.readAllBytes(target));
    assertEquals(1, filesInFolder());
    assertEquals(
        Files.getPosixFilePermissions(Files.createFile(folder.resolve("usual"))),
        Files.getPosixFilePermissions(target));
  }

  @Test
  void bringsAFileOfUnknownLength() throws IOException {
    byte[] gzip = IdxSamples.gzip(PLAIN);
    serve(gzip, 0);
    download.fetch(source(), target, CHECKSUM);
    assertArrayEquals(gzip, Files.readAllBytes(target));
  }

  @Test
  void replacesAnOlderFile() throws IOException {
    Files.writeString(target, "old");
    byte[] gzip = IdxSamples.gzip(PLAIN);
    serve(gzip, gzip.length);
    download.fetch(source(), target, CHECKSUM);
    assertArrayEquals(gzip, Files.readAllBytes(target));
  }

  @Test
  void refusesContentWithAnotherHash() throws IOException {
    byte[] other = IdxSamples.labels(5);
    byte[] gzip = IdxSamples.gzip(other);
    serve(gzip, gzip.length);
    assertEquals(
        "expected SHA-256 " + SHA256 + ", got " + Hashing.sha256().hashBytes(other), failure());
    assertEquals(0, filesInFolder());
  }

  @Test
  void refusesContentThatIsNotCompressed() throws IOException {
    byte[] page = "<html>please log in</html>".getBytes(StandardCharsets.UTF_8);
    serve(page, page.length);
    assertEquals("Not in GZIP format", failure());
    assertEquals(0, filesInFolder());
  }

  @Test
  void leavesNothingWhenTheConnectionIsCut() throws IOException {
    byte[] gzip = IdxSamples.gzip(PLAIN);
    serve(Arrays.copyOf(gzip, gzip.length / 2), gzip.length);
    assertFalse(failure().contains("Exception"), failure());
    assertEquals(0, filesInFolder());
  }

  @Test
  void keepsAnOlderFileWhenTheNewOneDoesNotCome() throws IOException {
    Files.writeString(target, "old");
    serve(new byte[10], 1000);
    failure();
    assertEquals("old", Files.readString(target));
    assertEquals(1, filesInFolder());
  }

  @Test
  void anotherConnectionBringsTheRest() throws IOException {
    byte[] gzip = IdxSamples.gzip(PLAIN);
    List<String> asked = new CopyOnWriteArrayList<>();
    server.createContext(
        "/file.gz",
        exchange -> {
          String range = exchange.getRequestHeaders().getFirst("Range");
          asked.add(String.valueOf(range));
          int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
          exchange.getResponseHeaders().add("Accept-Ranges", "bytes");
          exchange.sendResponseHeaders(range == null ? 200 : 206, gzip.length - from);
          int sent = Math.min(gzip.length - from, gzip.length / 2);
          exchange.getResponseBody().write(gzip, from, sent);
          // The server of JDK 25 drops its buffer when a response ends too soon
          exchange.getResponseBody().flush();
          exchange.close();
        });
    download.fetch(source(), target, CHECKSUM);
    assertArrayEquals(gzip, Files.readAllBytes(target));
    assertEquals("null", asked.get(0));
    assertEquals("bytes=" + gzip.length / 2 + "-", asked.get(1));
  }

  @Test
  void comparesAFileThatStaysPackedAsItIs() throws IOException {
    byte[] gzip = IdxSamples.gzip(PLAIN);
    serve(gzip, gzip.length);
    download.fetch(source(), target, Checksum.ofFile(Hashing.sha256().hashBytes(gzip).toString()));
    assertArrayEquals(gzip, Files.readAllBytes(target));
  }

  @Test
  void namesAnHttpStatus() throws IOException {
    assertEquals("expected HTTP status 200, got 404", failure());
    assertEquals(0, filesInFolder());
  }

  @Test
  void namesAServerThatIsNotThere() throws IOException {
    URI source = source();
    server.stop(0);
    IOException e = assertThrows(IOException.class, () -> download.fetch(source, target, CHECKSUM));
    assertEquals("cannot be reached", e.getMessage());
    assertEquals(0, filesInFolder());
  }

  @Test
  void givesUpWhenNothingComesAnyMore() throws Exception {
    CountDownLatch over = new CountDownLatch(1);
    server.createContext(
        "/file.gz",
        exchange -> {
          exchange.sendResponseHeaders(200, 1000);
          exchange.getResponseBody().write(new byte[100]);
          exchange.getResponseBody().flush();
          await(over);
          exchange.close();
        });
    Download impatient = new Download(Duration.ofMillis(200));
    IOException e =
        assertThrows(IOException.class, () -> impatient.fetch(source(), target, CHECKSUM));
    over.countDown();
    // On a slow machine the patience may end before the headers have come
    assertTrue(
        e.getMessage().equals("nothing came for 0.2 s")
            || e.getCause() instanceof HttpTimeoutException,
        e::toString);
    assertEquals(0, filesInFolder());
  }

  private static void await(CountDownLatch over) throws IOException {
    try {
      over.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  /** Answers with a body whose announced length may be another; 0 announces none. */
  private void serve(byte[] body, long length) {
    server.createContext(
        "/file.gz",
        (HttpExchange exchange) -> {
          exchange.sendResponseHeaders(200, length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
  }

  private URI source() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/file.gz");
  }

  private String failure() {
    return assertThrows(IOException.class, () -> download.fetch(source(), target, CHECKSUM))
        .getMessage();
  }

  private long filesInFolder() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.count();
    }
  }
}
