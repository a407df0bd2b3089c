package dev.garrison.cluster.tls;

import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;

/** The contexts of one cluster's server and node, with a chosen library of TLS. */
public final class ProviderContexts {
  public static final TaskId SERVER = new TaskId("ps", 0);
  public static final TaskId NODE = new TaskId("workers", 0);
  public static final TaskId OTHER_NODE = new TaskId("workers", 1);
  private static final CertificateAuthority AUTHORITY = CertificateAuthority.create("aa");

  private ProviderContexts() {}

  /** Returns the context of a slot that accepts only the server. */
  public static SslContext listening(TaskId own, SslProvider provider) {
    return TlsContexts.server(AUTHORITY.issue(own), SERVER::equals, provider);
  }

  /** Returns the context of a slot that dials {@link #NODE}. */
  public static SslContext dialling(TaskId own, SslProvider provider) {
    return TlsContexts.client(AUTHORITY.issue(own), NODE, provider);
  }
}
