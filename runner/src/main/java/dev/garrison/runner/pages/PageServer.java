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
import dev.garrison.runner.process.HttpPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves a page that is made for each request, to those on this machine who know its secret
 * address. No other page or file is served, unless a served page links to it and the caller allows
 * that. Has threads of its own.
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
  private static final Pattern LINK = Pattern.compile("<a href=\"\\./([^\"]*)\">([^<]*)</a>");
  private static final int SECRET_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Object callbacks = new Object();
  private final String prefix = "/" + newSecret() + "/";
  private final Set<Path> offered = ConcurrentHashMap.newKeySet();
  private final HttpPort server;
  private final Path root;
  private final Path firstPage;
  private final Pages pages;
  private final Predicate<Path> linkable;
  private final Map<String, HttpHandler> routes;

  /**
   * Begins to listen.
   *
   * @param address the value of {@code --serve}; port 0 for any
   * @param home the folder of the first page; in the root, or the root itself
   * @param linkable tests the absolute path of a link's target; other links become plain text
   * @param routes handlers for paths that need no secret, such as {@code /metrics}
   * @throws UserException if the address is not local, or taken
   */
  public PageServer(
      String address,
      Path root,
      Path home,
      Pages pages,
      Predicate<Path> linkable,
      Map<String, HttpHandler> routes)
      throws IOException {
    Matcher parts = LOCAL.matcher(address);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > 0xffff) {
      throw UserException.expected("serve", "a local address like 127.0.0.1:8080", address)
          .withRemedy("ssh -L brings it to another machine");
    }
    this.root = root.toAbsolutePath();
    this.firstPage = root.relativize(home).resolve(RunPage.FILE);
    this.pages = pages;
    this.linkable = linkable;
    this.routes = Map.copyOf(routes);
    offered.add(firstPage);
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

  private static String newSecret() {
    byte[] secret = new byte[SECRET_BYTES];
    RANDOM.nextBytes(secret);
    return HexFormat.of().formatHex(secret);
  }

  /** Returns the address to open in a browser, which holds the secret. */
  public String url() {
    return "http://"
        + HostAndPort.fromParts(
            InetAddresses.toAddrString(server.address().getAddress()), server.address().getPort())
        + prefix;
  }

  private void answer(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
    String asked = exchange.getRequestURI().getPath();
    boolean knowsSecret = hasSecret(asked);
    String path = knowsSecret ? asked.substring(prefix.length() - 1) : asked;
    if (!HttpPort.onlyReads(exchange)
        || !LOCAL
            .matcher(String.valueOf(exchange.getRequestHeaders().getFirst("Host")))
            .matches()) {
      send(exchange, 403, TEXT, text("only GET and HEAD, and only by a local address"));
    } else if (routes.containsKey(path)) {
      synchronized (callbacks) {
        routes.get(path).handle(exchange);
      }
    } else if (!knowsSecret) {
      send(exchange, 404, TEXT, text("open the whole address that Garrison printed at its start"));
    } else if (path.equals("/")) {
      exchange.getResponseHeaders().set("Location", "./" + Html.address(firstPage.toString()));
      exchange.sendResponseHeaders(302, -1);
    } else {
      try {
        serve(exchange, Path.of(path.substring(1)).normalize());
      } catch (IOException | RuntimeException e) {
        send(exchange, e instanceof NoSuchFileException ? 404 : 500, TEXT, text(Reason.of(e)));
      }
    }
  }

  /** Takes the same time however much of the secret is right. */
  private boolean hasSecret(String path) {
    return path.length() >= prefix.length()
        && MessageDigest.isEqual(
            prefix.getBytes(UTF_8), path.substring(0, prefix.length()).getBytes(UTF_8));
  }

  private void serve(HttpExchange exchange, Path relative) throws IOException {
    Path file = root.resolve(relative);
    if (!offered.contains(relative)) {
      send(exchange, 404, TEXT, text("only the page and what it links to are served"));
    } else if (file.endsWith(RunPage.FILE)) {
      Optional<Html> page =
          relative.equals(firstPage) || isPlain(relative.resolveSibling(""))
              ? page(file.getParent())
              : Optional.empty();
      if (page.isEmpty()) {
        send(exchange, 404, TEXT, text("not there, or not yet"));
        return;
      }
      String live =
          offerLinks(page.get().toString(), relative)
              .replace("<main>", "<p id=\"live\">This page refreshes itself.</p><main>");
      send(exchange, 200, "text/html; charset=utf-8", text(live));
    } else if (Files.isRegularFile(file) && isPlain(relative)) {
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

  /** Remembers the links that may be followed, and returns the page without the others. */
  private String offerLinks(String markup, Path page) {
    return LINK.matcher(markup)
        .replaceAll(link -> {
          String address = link.group(1).replace("&amp;", "&").replace("&#39;", "'");
          Path target = page.resolveSibling(URI.create("./" + address).getPath()).normalize();
          if (target.startsWith("..") || !linkable.test(root.resolve(target))) {
            return "$2";
          }
          offered.add(target);
          return "$0";
        });
  }

  private Optional<Html> page(Path folder) throws IOException {
    synchronized (callbacks) {
      return pages.of(folder);
    }
  }

  /** Whether no symbolic link lies on a path below the root. */
  private boolean isPlain(Path relative) throws IOException {
    return root.resolve(relative).toRealPath().equals(root.toRealPath().resolve(relative));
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
