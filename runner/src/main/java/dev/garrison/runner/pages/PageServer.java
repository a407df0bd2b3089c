package dev.garrison.runner.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.runner.internal.HttpPort;
import dev.garrison.runner.internal.SavedRun;
import dev.garrison.runner.records.RecordedStep;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves a folder, read-only and to this machine only, with pages that are made for each request.
 * Has threads of its own.
 */
public final class PageServer implements AutoCloseable {
  /** Makes pages. Called by one of the server's threads at a time. */
  @FunctionalInterface
  public interface Pages {
    /** The page of a folder as it is now; empty if it has none. */
    Optional<Html> of(Path folder) throws IOException;
  }

  /** Any other name would let a web site reach the server, by pointing its own name here. */
  private static final Pattern LOCAL =
      Pattern.compile("(localhost|127(?:\\.\\d{1,3}){3}|\\[::1]):(\\d{1,5})");

  private static final Map<String, String> TYPES =
      Map.of("png", "image/png", "svg", "image/svg+xml", "pdf", "application/pdf");
  private static final String TEXT = "text/plain; charset=utf-8";
  private final Object callbacks = new Object();
  private final HttpPort server;
  private final Path root;
  private final String home;
  private final Pages pages;
  private final Map<String, HttpHandler> routes;

  /**
   * Begins to listen.
   *
   * @param address the value of {@code --serve}; port 0 for any
   * @param home the folder of the first page; in the root, or the root itself
   * @throws UserException if the address is not local, or taken
   */
  public PageServer(String address, Path root, Path home, Pages pages) throws IOException {
    this(address, root, home, pages, Map.of());
  }

  /** The same with handlers for some paths, such as {@code /metrics}. */
  public PageServer(
      String address, Path root, Path home, Pages pages, Map<String, HttpHandler> routes)
      throws IOException {
    this.routes = Map.copyOf(routes);
    Matcher parts = LOCAL.matcher(address);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > 0xffff) {
      throw UserException.expected("serve", "a local address like 127.0.0.1:8080", address)
          .withRemedy("ssh -L brings it to another machine");
    }
    this.root = root.toAbsolutePath().normalize();
    this.home = "/" + Html.address(root.relativize(home).resolve(RunPage.FILE).toString());
    this.pages = pages;
    try {
      server =
          new HttpPort(
              new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2))),
              this::answer);
    } catch (SocketException e) {
      throw UserException.option("serve", address, Reason.of(e))
          .withRemedy("take another port")
          .because(e);
    }
  }

  /** What to open in a browser. */
  public String url() {
    return "http://"
        + HostAndPort.fromParts(
            InetAddresses.toAddrString(server.address().getAddress()), server.address().getPort())
        + "/";
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (!HttpPort.onlyReads(exchange)
        || !LOCAL
            .matcher(String.valueOf(exchange.getRequestHeaders().getFirst("Host")))
            .matches()) {
      send(exchange, 403, TEXT, text("only GET and HEAD, and only by a local address"));
    } else if (routes.containsKey(path)) {
      synchronized (callbacks) {
        routes.get(path).handle(exchange);
      }
    } else if (path.equals("/")) {
      exchange.getResponseHeaders().set("Location", home);
      exchange.sendResponseHeaders(302, -1);
    } else {
      try {
        serve(exchange, root.resolve(path.substring(1)).normalize());
      } catch (IOException | RuntimeException e) {
        send(exchange, e instanceof NoSuchFileException ? 404 : 500, TEXT, text(Reason.of(e)));
      }
    }
  }

  private void serve(HttpExchange exchange, Path file) throws IOException {
    Optional<Html> page =
        file.endsWith(RunPage.FILE) && isInside(file.getParent())
            ? page(file.getParent())
            : Optional.empty();
    if (page.isPresent()) {
      send(
          exchange,
          200,
          "text/html; charset=utf-8",
          text(
              page.get()
                  .toString()
                  .replace("<main>", "<p id=\"live\">This page refreshes itself.</p><main>")));
    } else if (Files.isRegularFile(file) && isInside(file)) {
      if (file.toRealPath().getParent().endsWith(RecordedStep.FOLDER)
          && !Files.exists(file.resolveSibling(SavedRun.FILE))) {
        send(exchange, 403, TEXT, text("recorded proposals are for their owner alone"));
        return;
      }
      if (file.toString().endsWith(".svg")) {
        exchange.getResponseHeaders().set("Content-Security-Policy", "sandbox");
      }
      send(
          exchange,
          200,
          TYPES.getOrDefault(MoreFiles.getFileExtension(file), TEXT),
          MoreFiles.asByteSource(file));
    } else {
      send(exchange, 404, TEXT, text("not there, or not yet"));
    }
  }

  private Optional<Html> page(Path folder) throws IOException {
    synchronized (callbacks) {
      return pages.of(folder);
    }
  }

  private boolean isInside(Path file) throws IOException {
    return file.startsWith(root) && file.toRealPath().startsWith(root.toRealPath());
  }

  private static ByteSource text(String text) {
    return ByteSource.wrap(text.getBytes(UTF_8));
  }

  private static void send(HttpExchange exchange, int status, String type, ByteSource content)
      throws IOException {
    HttpPort.send(exchange, status, type, content, 0);
  }

  @Override
  public void close() {
    server.close();
  }
}
