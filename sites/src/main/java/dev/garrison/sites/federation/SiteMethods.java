package dev.garrison.sites.federation;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableMap;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import java.io.ByteArrayInputStream;
import java.io.InputStream;

/** The calls that a server offers to sites; docs/protocol.md describes them. */
public final class SiteMethods {
  /** The version of the protocol. */
  public static final int PROTOCOL = 2;

  /** The most seats of a run. */
  public static final int MAX_SEATS = 10_000;

  /** The HTTP/2 flow-control window, in bytes. */
  public static final int WINDOW = 4 << 20;

  /** The service's name. */
  public static final String SERVICE = "garrison.Sites";

  /** Trades a token for a certificate. The ends parse the messages: gRPC would log each bad one. */
  public static final MethodDescriptor<byte[], byte[]> ENROL =
      MethodDescriptor.newBuilder(new Unparsed(), new Unparsed())
          .setType(MethodType.UNARY)
          .setFullMethodName(SERVICE + "/Enrol")
          .build();

  /** A node's stream, opened from the other end. */
  public static final MethodDescriptor<Frame<ToServer>, Frame<ToNode>> JOIN =
      NodeMethod.TRAIN.toBuilder(
              NodeMethod.TRAIN.getResponseMarshaller(), NodeMethod.TRAIN.getRequestMarshaller())
          .setFullMethodName(SERVICE + "/Join")
          .build();

  private SiteMethods() {}

  /**
   * Checks that a plugin may be named to a site: it is installed, goes by its registered name, and
   * has no path or other plugin among its arguments.
   *
   * @throws UserException if not
   */
  public static PluginSpec checked(PluginRegistry registry, PluginKind<?> kind, PluginSpec spec) {
    if (!registry.knows(kind, spec.name())
        || registry.describe(kind, spec.name()).type().getName().equals(spec.name())) {
      throw new UserException(
          "\"%s\" is not the name of an installed %s; a server may name no class or path, and only a site's own --plugins adds names"
              .formatted(spec.name(), kind.name()));
    }
    ImmutableMap<String, String> given = registry.foundOnly().spelled(kind, spec).args();
    if (CharMatcher.anyOf("/\\").matchesAnyOf(spec.toString())
        || registry.describe(kind, spec.name()).arguments().stream()
            .anyMatch(argument ->
                argument.type().matches("path|plugin") && given.containsKey(argument.name()))) {
      throw new UserException(
          "%s %s: a server may name no path or other plugin to a site; leave that argument out"
              .formatted(kind.name(), spec));
    }
    return spec;
  }

  private static final class Unparsed implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream stream) {
      return UncheckedIo.get(stream::readAllBytes);
    }
  }
}
