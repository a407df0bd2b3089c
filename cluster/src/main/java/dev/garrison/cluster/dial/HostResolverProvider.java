package dev.garrison.cluster.dial;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.concurrent.Executor;

/**
 * Makes gRPC look up hosts with {@link HostLookup}. gRPC's own resolver rejects names that are
 * invalid in a URI, such as those with an underscore. gRPC finds this class through {@code
 * META-INF/services}.
 */
public final class HostResolverProvider extends NameResolverProvider {
  private static final String SCHEME = "garrison";

  /** The target string for gRPC. */
  static String target(HostAndPort address) {
    try {
      return new URI(SCHEME, null, "/" + address, null).toString();
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("every path can be quoted: " + address, e);
    }
  }

  @Override
  public NameResolver newNameResolver(URI target, NameResolver.Args args) {
    return target.getScheme().equals(SCHEME)
        ? new HostResolver(
            HostAndPort.fromString(target.getPath().substring(1)), args.getOffloadExecutor())
        : null;
  }

  @Override
  public String getDefaultScheme() {
    return SCHEME;
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  /** The lowest, since targets without a scheme are not meant for this resolver. */
  @Override
  protected int priority() {
    return 0;
  }

  /** Looks up one host, once per channel; called by gRPC's threads. */
  private static final class HostResolver extends NameResolver {
    private final HostAndPort address;
    private final Executor executor;

    HostResolver(HostAndPort address, Executor executor) {
      this.address = address;
      this.executor = executor;
    }

    @Override
    public String getServiceAuthority() {
      return "host";
    }

    @Override
    public void start(Listener2 listener) {
      executor.execute(() -> resolve(listener));
    }

    private void resolve(Listener2 listener) {
      try {
        ImmutableList<EquivalentAddressGroup> found =
            HostLookup.of(address).stream()
                .map(EquivalentAddressGroup::new)
                .collect(ImmutableList.toImmutableList());
        listener.onResult(
            ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(found)).build());
      } catch (UnknownHostException e) {
        listener.onError(Status.UNAVAILABLE.withDescription(e.getMessage()));
      }
    }

    @Override
    public void shutdown() {}
  }
}
