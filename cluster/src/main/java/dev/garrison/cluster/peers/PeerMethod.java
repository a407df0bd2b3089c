package dev.garrison.cluster.peers;

import dev.garrison.cluster.peers.proto.ToPeer;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.FrameMarshaller;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;

/** The only call between neighbours: a stream of frames in both directions. */
final class PeerMethod {
  static final String SERVICE = "garrison.Peer";

  static final MethodDescriptor<Frame<ToPeer>, Frame<ToPeer>> TALK =
      MethodDescriptor.<Frame<ToPeer>, Frame<ToPeer>>newBuilder()
          .setType(MethodType.BIDI_STREAMING)
          .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Talk"))
          .setRequestMarshaller(new FrameMarshaller<>(ToPeer.parser()))
          .setResponseMarshaller(new FrameMarshaller<>(ToPeer.parser()))
          .build();

  /** The version of the protocol that both ends must speak. */
  static final int PROTOCOL = 3;

  /** Channel of a vector that wants no answer. */
  static final int SAID = 0;

  /** Channel of a vector that wants one. */
  static final int ASKED = 1;

  private PeerMethod() {}
}
