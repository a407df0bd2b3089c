package dev.garrison.experiments.datasets;

import com.google.common.net.HostAndPort;
import dev.garrison.core.net.HttpProxy;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses a download's proxy: the JVM's if it has one, else that of {@code https_proxy} or {@code
 * http_proxy}. Any thread.
 */
final class Proxies extends ProxySelector {
  private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "[::1]");

  private final Map<String, String> environment;

  Proxies(Map<String, String> environment) {
    this.environment = environment;
  }

  /** The environment's proxy for an address, if it applies. */
  Optional<HttpProxy> of(URI target) {
    return of(target.getScheme(), target.getHost());
  }

  private Optional<HttpProxy> of(String scheme, String host) {
    return THIS_MACHINE.contains(host) || System.getProperty(scheme + ".proxyHost") != null
        ? Optional.empty()
        : HttpProxy.of(environment, scheme + "_proxy", host);
  }

  @Override
  public List<Proxy> select(URI target) {
    Optional<HttpProxy> proxy = of(target);
    if (proxy.isEmpty()) {
      return getDefault().select(target);
    }
    HostAndPort address = proxy.get().address();
    return List.of(
        new Proxy(Proxy.Type.HTTP, new InetSocketAddress(address.getHost(), address.getPort())));
  }

  @Override
  public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
    // There is no other proxy to prefer, and the download reports the failure
  }

  /** Gives the proxy's password to the proxy, and never to a server. */
  Authenticator authenticator() {
    return new Authenticator() {
      @Override
      protected PasswordAuthentication getPasswordAuthentication() {
        return of(getRequestingURL().getProtocol(), getRequestingURL().getHost())
            .filter(proxy -> getRequestorType() == RequestorType.PROXY && proxy.user().isPresent())
            .map(proxy ->
                new PasswordAuthentication(
                    proxy.user().orElseThrow(), proxy.password().orElseThrow().toCharArray()))
            .orElse(null);
      }
    };
  }
}
