package dev.garrison.cluster.mpi;

import dev.garrison.cluster.dial.ThisHost;
import dev.garrison.cluster.node.NodeHost;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.util.concurrent.Semaphore;

/** A node's end of a call from rank 0. Any thread. */
final class ServedCall extends ServerCall<Frame<ToNode>, Frame<ToServer>>
    implements RankLink.CallEnd {
  private final RankLink link;
  private final int number;
  private final String server;
  private final Semaphore wanted = new Semaphore(0);
  private ServerCall.Listener<Frame<ToNode>> listener;
  private volatile boolean ended;

  private ServedCall(RankLink link, Envelope open) {
    this.link = link;
    this.number = open.call();
    this.server = open.text();
  }

  /** Hands a new call to the node. In MPI's thread. */
  static void open(RankLink link, Envelope open, NodeHost host) {
    ServedCall call = new ServedCall(link, open);
    call.listener = host.accept(call);
    link.add(call.number, call);
  }

  @Override
  public void request(int messages) {
    wanted.release(messages);
    link.wake();
  }

  @Override
  public void sendHeaders(Metadata headers) {
    link.say(Envelope.Kind.ACCEPT, number, "");
  }

  @Override
  public void sendMessage(Frame<ToServer> frame) {
    link.send(Envelope.Kind.FRAME, number, NodeMethod.TRAIN.streamResponse(frame));
  }

  @Override
  public boolean isReady() {
    return link.isReady();
  }

  @Override
  public void close(Status status, Metadata trailers) {
    link.close(number, status);
  }

  @Override
  public boolean isCancelled() {
    return ended;
  }

  @Override
  public Attributes getAttributes() {
    String host = server.equals(ThisHost.name()) ? "localhost" : server;
    return Attributes.newBuilder()
        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, new InetSocketAddress(host, 0))
        .build();
  }

  @Override
  public MethodDescriptor<Frame<ToNode>, Frame<ToServer>> getMethodDescriptor() {
    return NodeMethod.TRAIN;
  }

  @Override
  public boolean take(Envelope.Kind kind, Envelope message) {
    if (!wanted.tryAcquire()) {
      return false;
    }
    listener.onMessage(NodeMethod.TRAIN.parseRequest(message.contents()));
    return true;
  }

  @Override
  public void ready() {
    listener.onReady();
  }

  @Override
  public void closed(Status status) {
    ended = true;
    listener.onCancel();
  }
}
