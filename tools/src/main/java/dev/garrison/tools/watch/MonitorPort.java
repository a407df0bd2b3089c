package dev.garrison.tools.watch;

import com.google.common.base.Preconditions;
import com.google.common.net.HostAndPort;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.runner.process.HttpPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.Map;

/** A port for monitors on other machines. It serves none of the run's pages and files. */
final class MonitorPort implements AutoCloseable {
  private final HttpPort server;

  MonitorPort(String address, Map<String, HttpHandler> routes) throws IOException {
    try {
      HostAndPort parts = HostAndPort.fromString(address);
      Preconditions.checkArgument(parts.getPortOrDefault(0) > 0 && !parts.getHost().isEmpty());
      server =
          new HttpPort(
              new InetSocketAddress(parts.getHost(), parts.getPort()),
              exchange -> answer(exchange, routes));
    } catch (IllegalArgumentException e) {
      throw UserException.expected("monitor", "HOST:PORT of this machine", address).because(e);
    } catch (SocketException e) {
      throw UserException.option("monitor", address, Reason.of(e))
          .withRemedy("take a free port of this machine")
          .because(e);
    }
  }

  private static void answer(HttpExchange exchange, Map<String, HttpHandler> routes)
      throws IOException {
    HttpHandler route = routes.get(exchange.getRequestURI().getPath());
    if (route != null && HttpPort.onlyReads(exchange)) {
      route.handle(exchange);
    } else {
      exchange.sendResponseHeaders(404, -1);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
