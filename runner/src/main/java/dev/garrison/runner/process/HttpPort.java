package dev.garrison.runner.process;

import com.google.common.io.ByteSource;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * An HTTP server that drops clients who break off. The JDK's own time limits are off by default,
 * and can be set only for the whole JVM, before its first server starts. Any thread.
 */
public final class HttpPort implements AutoCloseable {
  private static final int THREADS = 64;
  private static final Duration REQUEST_TIME = Duration.ofSeconds(5);

  /** For an answer's first bytes, and again for each further piece. */
  private static final Duration ANSWER_TIME = Duration.ofMinutes(2);

  private final HttpServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  /** Of each thread that serves a client, by {@link System#nanoTime}. */
  @GuardedBy("this")
  private final Map<Thread, Long> deadlines = new HashMap<>();

  /** Begins to listen. Several threads call the handler, and close its exchange. */
  public HttpPort(InetSocketAddress address, HttpHandler handler) throws IOException {
    this(address, handler, REQUEST_TIME, ANSWER_TIME);
  }

  HttpPort(
      InetSocketAddress address, HttpHandler handler, Duration requestTime, Duration answerTime)
      throws IOException {
    server = HttpServer.create(address, 0);
    server.setExecutor(request -> threads.execute(() -> serve(request, requestTime)));
    server.createContext("/", exchange -> answer(exchange, handler, answerTime));
    var unused = timer.scheduleWithFixedDelay(this::dropLate, 0, 250, TimeUnit.MILLISECONDS);
    server.start();
  }

  /** Where it listens. */
  public InetSocketAddress address() {
    return server.getAddress();
  }

  /** Whether the request is a GET or a HEAD. */
  public static boolean onlyReads(HttpExchange exchange) {
    return Set.of("GET", "HEAD").contains(exchange.getRequestMethod());
  }

  /**
   * Sends an answer that is not to be cached; for HEAD, only its headers.
   *
   * @param length of the content, or 0 if it is unknown
   */
  public static void send(
      HttpExchange exchange, int status, String type, ByteSource content, long length)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
    } else {
      exchange.sendResponseHeaders(status, length);
      content.copyTo(exchange.getResponseBody());
    }
  }

  private void serve(Runnable request, Duration time) {
    allow(time);
    try {
      request.run();
    } finally {
      synchronized (this) {
        deadlines.remove(Thread.currentThread());
      }
    }
  }

  private void answer(HttpExchange exchange, HttpHandler handler, Duration time)
      throws IOException {
    try (exchange) {
      // A body that was announced has to arrive within the request's time too
      exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
      allow(time);
      exchange.setStreams(
          null,
          new FilterOutputStream(exchange.getResponseBody()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
              out.write(bytes, offset, length);
              allow(time);
            }

            @Override
            public void close() throws IOException {
              // Without the inherited flush, which fails after an answer that has no body
              out.close();
            }
          });
      handler.handle(exchange);
    }
  }

  private synchronized void allow(Duration time) {
    deadlines.put(Thread.currentThread(), System.nanoTime() + time.toNanos());
  }

  /** The JDK's server blocks on a channel, which an interrupt closes. */
  private synchronized void dropLate() {
    deadlines.forEach((thread, deadline) -> {
      if (System.nanoTime() - deadline > 0) {
        thread.interrupt();
      }
    });
  }

  @Override
  public void close() {
    server.stop(0);
    timer.shutdown();
    threads.shutdown();
  }
}
