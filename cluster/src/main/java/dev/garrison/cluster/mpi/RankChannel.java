package dev.garrison.cluster.mpi;

import dev.garrison.cluster.wire.FrameMarshaller;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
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
    return new Call<>(method);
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
    private final Semaphore wanted = new Semaphore(0);
    private ClientCall.Listener<A> listener;

    Call(MethodDescriptor<Q, A> method) {
      this.method = method;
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
      link.send(Envelope.Kind.FRAME, number, method.streamRequest(message));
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
