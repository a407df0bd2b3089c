package dev.garrison.cluster.wire;

import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import io.grpc.Codec;
import io.grpc.DecompressorRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;

/** The only call that a node serves: a bidirectional stream of frames for the length of a run. */
public final class NodeMethod {
  /** Name of the service. */
  public static final String SERVICE = "garrison.Node";

  /** The call. */
  public static final MethodDescriptor<Frame<ToNode>, Frame<ToServer>> TRAIN =
      MethodDescriptor.<Frame<ToNode>, Frame<ToServer>>newBuilder()
          .setType(MethodType.BIDI_STREAMING)
          .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Train"))
          .setRequestMarshaller(new FrameMarshaller<>(ToNode.parser()))
          .setResponseMarshaller(new FrameMarshaller<>(ToServer.parser()))
          .build();

  /** The version of the protocol both sides must speak. */
  public static final int PROTOCOL = 9;

  private NodeMethod() {}

  /** Rejects compression: a message that is small on the network could be huge in memory. */
  public static DecompressorRegistry uncompressed() {
    return DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false);
  }
}
