package dev.garrison.cluster.mpi;

import dev.garrison.cluster.wire.FrameMarshaller;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The parameter server's calls to one rank. It holds nothing but its calls, which end by
 * themselves. Any thread.
 */
final class RankChannel extends ManagedChannel {
  private final RankLink link;
  private final String host;
  private volatile boolean shut;

  /**
   * @param host name of this machine, to which the node may send datagrams
   */
  RankChannel(RankLink link, String host) {
    this.link = link;
    this.host = host;
  }

  @Override
  public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
    ClientStreamTracer.StreamInfo info = ClientStreamTracer.StreamInfo.newBuilder().build();
    return new Call<>(
        method,
        options.getStreamTracerFactories().stream()
            .map(factory -> factory.newClientStreamTracer(info, new Metadata()))
            .toList());
  }

  @Override
  public String authority() {
    return "mpi";
  }

  @Override
  public ManagedChannel shutdown() {
    shut = true;
    return this;
  }

  @Override
  public ManagedChannel shutdownNow() {
    return shutdown();
  }

  @Override
  public boolean isShutdown() {
    return shut;
  }

  @Override
  public boolean isTerminated() {
    return shut;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return shut;
  }

  private final class Call<Q, A> extends ClientCall<Q, A> implements RankLink.CallEnd {
    private final int number = link.nextCall();
    private final MethodDescriptor<Q, A> method;
    private final List<ClientStreamTracer> tracers;
    private final Semaphore wanted = new Semaphore(0);
    private ClientCall.Listener<A> listener;

    Call(MethodDescriptor<Q, A> method, List<ClientStreamTracer> tracers) {
      this.method = method;
      this.tracers = tracers;
    }

    @Override
    public void start(ClientCall.Listener<A> answers, Metadata headers) {
      listener = answers;
      link.add(number, this);
      link.say(Envelope.Kind.OPEN, number, host);
    }

    @Override
    public void request(int messages) {
      wanted.release(messages);
    }

    @Override
    public boolean isReady() {
      return link.isReady();
    }

    @Override
    public void sendMessage(Q message) {
      int bytes = link.send(Envelope.Kind.FRAME, number, method.streamRequest(message));
      tracers.forEach(tracer -> tracer.outboundWireSize(bytes));
    }

    @Override
    public void cancel(String reason, Throwable cause) {
      link.close(number, Status.CANCELLED.withDescription(reason));
    }

    @Override
    public void halfClose() {
      link.close(number, Status.OK);
    }

    @Override
    public boolean take(Envelope.Kind kind, Envelope message) {
      if (kind == Envelope.Kind.ACCEPT) {
        listener.onHeaders(new Metadata());
      } else if (message.length() > FrameMarshaller.LONGEST) {
        link.close(number, Status.RESOURCE_EXHAUSTED.withDescription("a frame is too long"));
      } else if (wanted.tryAcquire()) {
        tracers.forEach(tracer -> tracer.inboundWireSize(message.length()));
        listener.onMessage(method.parseResponse(message.contents()));
      } else {
        return false;
      }
      return true;
    }

    @Override
    public void ready() {
      listener.onReady();
    }

    @Override
    public void closed(Status status) {
      listener.onClose(status, new Metadata());
    }
  }
}
