package dev.garrison.cluster.dial;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.link.LinkChannel;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.LoopbackPolicy;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.cluster.tls.TlsContexts;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.util.Optional;

/** The address of a node of either kind, and the slot that must answer there. Any thread. */
public final class Destination {
  private final HostAndPort address;
  private final Optional<SslContext> tls;

  /**
   * @param own this process's credentials; empty for plain text, to loopback addresses only
   * @param slot the slot that must answer
   * @throws dev.garrison.core.UserException for plain text to another machine
   */
  public Destination(HostAndPort address, Optional<Credentials> own, TaskId slot) {
    if (own.isEmpty()) {
      LoopbackPolicy.check(address);
    }
    this.address = address;
    this.tls = own.map(credentials -> TlsContexts.client(credentials, slot));
  }

  /** An address whose owner a TLS context verifies. */
  public Destination(HostAndPort address, SslContext tls) {
    this.address = address;
    this.tls = Optional.of(tls);
  }

  /** Returns a new channel to a node of a parameter server. */
  ManagedChannel link() {
    return new LinkChannel(() -> HostLookup.of(address), tls);
  }

  /** Prepares a new channel of gRPC, without any proxy. */
  public NettyChannelBuilder channel() {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(HostResolverProvider.target(address))
            // A node's identity does not depend on its address
            .overrideAuthority(TlsContexts.HOST_NAME)
            .proxyDetector(target -> null);
    tls.ifPresentOrElse(builder::sslContext, builder::usePlaintext);
    return builder;
  }
}
