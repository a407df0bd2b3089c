package dev.garrison.experiments.datasets;

import dev.garrison.core.Reason;
import dev.garrison.core.files.Durable;
import dev.garrison.core.net.HttpProxy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Fetches files. What arrives goes to a temporary file beside the target and is moved into place in
 * one go once its checksum is right, so no reader ever sees a partial file. Where a connection
 * breaks, another one brings the rest, if the server can. Any thread.
 */
public final class Download {
  static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Logger logger = LogManager.getLogger(Download.class);

  private final HttpClient client;
  private final Proxies proxies;
  private final Duration patience;

  /** Heeds the proxies of this process's environment. */
  public Download() {
    this(PATIENCE);
  }

  /**
   * @param patience how long to wait for a connection, and for the next byte
   */
  Download(Duration patience) {
    this(patience, System.getenv());
  }

  Download(Duration patience, Map<String, String> environment) {
    this.proxies = new Proxies(environment);
    this.patience = patience;
    this.client =
        HttpClient.newBuilder()
            .connectTimeout(patience)
            .proxy(proxies)
            .authenticator(proxies.authenticator())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
  }

  /**
   * Fetches one file.
   *
   * @param target its name here; replaced if it exists; its folder exists
   * @param checksum that it must have
   * @throws IOException if it did not come whole and right; then the target is as it was
   */
  void fetch(URI source, Path target, Checksum checksum) throws IOException {
    Path part = createPart(target);
    try {
      logger.info("downloading {}", source);
      try (OutputStream out = Files.newOutputStream(part)) {
        copy(source, new Received(source, out));
      }
      checksum.check(part);
      Durable.publish(part, target);
      logger.info("downloaded {}", target);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** The same for a file with this SHA-256, in hexadecimal. */
  public void fetch(URI source, Path target, String sha256) throws IOException {
    fetch(source, target, Checksum.ofFile(sha256));
  }

  /** Fetches a short text in UTF-8, which nothing vouches for. */
  public String page(URI source) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    copy(source, new Received(source, out).withoutProgress());
    return out.toString(StandardCharsets.UTF_8);
  }

  private void copy(URI source, Received received) throws IOException {
    Optional<HttpProxy> proxy = proxies.of(source);
    try {
      receive(source, received);
    } catch (IOException e) {
      throw proxy
          .map(used -> new IOException("through the proxy " + used + ": " + Reason.of(e), e))
          .orElse(e);
    }
  }

  /**
   * A new file beside a target. Unlike the JDK's temporary files, it has the umask's permissions.
   */
  static Path createPart(Path target) throws IOException {
    return Files.createFile(
        target.resolveSibling(target.getFileName() + "." + UUID.randomUUID() + ".part"));
  }

  private void receive(URI source, Received received) throws IOException {
    while (true) {
      long before = received.bytes();
      try {
        receiveRest(source, received);
        return;
      } catch (IOException e) {
        if (received.bytes() == before
            || !received.canGoOn()
            || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        logger.info("{}: {}; asking for the rest", source, Reason.of(e));
      }
    }
  }

  private void receiveRest(URI source, Received received) throws IOException {
    int connection = received.connect();
    long from = received.bytes();
    HttpRequest.Builder request = HttpRequest.newBuilder(source).timeout(patience);
    if (from > 0) {
      request.header("Range", "bytes=" + from + "-");
    }
    int expected = from > 0 ? HttpURLConnection.HTTP_PARTIAL : HttpURLConnection.HTTP_OK;
    CompletableFuture<HttpResponse<Void>> answer =
        client.sendAsync(
            request.build(),
            info -> {
              if (info.statusCode() != expected) {
                return BodySubscribers.replacing(null);
              }
              received.expect(info.headers());
              return BodySubscribers.ofByteArrayConsumer(
                  chunk -> chunk.ifPresent(bytes -> received.add(connection, bytes)));
            });
    int status = await(answer, received).statusCode();
    if (status != expected) {
      throw new IOException("expected HTTP status " + expected + ", got " + status);
    }
  }

  private <T> T await(CompletableFuture<T> answer, Received received) throws IOException {
    long seen = -1;
    try {
      while (true) {
        try {
          return answer.get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          if (received.bytes() == seen) {
            throw new IOException("nothing came for " + patience.toMillis() / 1000.0 + " s", e);
          }
          seen = received.bytes();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw (IOException) new InterruptedIOException("interrupted").initCause(e);
    } catch (ExecutionException e) {
      throw new IOException(Reason.of(e.getCause()), e.getCause());
    } finally {
      answer.cancel(true);
    }
  }
}
