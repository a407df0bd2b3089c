package dev.garrison.sites.member;

import dev.garrison.cluster.sites.proto.Hello;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.sites.federation.SiteMethods;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A site's call. The site's thread reads the task from it, hands it to a {@link Handler}, and then
 * runs the jobs that the handler queues. Any thread sends, always through the {@link
 * OutgoingFilter}.
 */
final class DialledCall {
  /** Serves the requests of an accepted task, in gRPC's thread. */
  interface Handler {
    /** Handles a frame, and sees to it that the next one is requested. */
    void onMessage(Frame<ToNode> frame);

    /** The call can take more frames. */
    void onReady();
  }

  private final ClientCall<Frame<ToServer>, Frame<ToNode>> call;
  private final OutgoingFilter exit;
  private final BlockingQueue<Optional<ToNode>> greeting = new LinkedBlockingQueue<>();
  private final BlockingQueue<Optional<Runnable>> jobs = new LinkedBlockingQueue<>();
  private final CompletableFuture<Status> status = new CompletableFuture<>();
  private final CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
  private volatile Optional<Handler> handler = Optional.empty();

  DialledCall(Channel channel, Hello hello, OutgoingFilter exit) {
    this.exit = exit;
    call = channel.newCall(SiteMethods.JOIN, CallOptions.DEFAULT.withOnReadyThreshold(1 << 20));
    call.start(new Receiver(), new Metadata());
    call.sendMessage(new Frame.Control<>(ToServer.newBuilder().setHello(hello).build()));
  }

  /**
   * The next message before {@link #serve}; an empty one stands for any other frame.
   *
   * @throws io.grpc.StatusRuntimeException if the call has ended, or nothing comes for a minute
   */
  ToNode next() throws InterruptedException {
    call.request(1);
    Optional<ToNode> message =
        Objects.requireNonNullElse(greeting.poll(1, TimeUnit.MINUTES), Optional.empty());
    return message.orElseThrow(() ->
        status
            .getNow(Status.DEADLINE_EXCEEDED.withDescription("it does not answer"))
            .asRuntimeException());
  }

  /**
   * Lets time pass before {@link #serve}.
   *
   * @throws io.grpc.StatusRuntimeException if the call ends
   */
  void pause(Duration time) throws InterruptedException {
    if (jobs.poll(time.toMillis(), TimeUnit.MILLISECONDS) != null) {
      throw end().asRuntimeException();
    }
  }

  /** Hands all further frames to a handler. */
  synchronized void serve(OfferedTask offer, long vectorBytes, Handler requests) {
    exit.accept(offer, vectorBytes);
    handler = Optional.of(requests);
  }

  /** Queues long work for the site's thread. */
  void execute(Runnable job) {
    jobs.add(Optional.of(job));
  }

  /** Runs the queued jobs until the call ends; throws what {@link #fail} was given. */
  Status await() throws InterruptedException {
    for (Optional<Runnable> job = jobs.take(); job.isPresent(); job = jobs.take()) {
      job.get().run();
    }
    return end();
  }

  private Status end() {
    if (failure.isDone()) {
      throw failure.join();
    }
    return status.join();
  }

  /** Stops all receiving and answering. */
  void fail(RuntimeException cause) {
    failure.complete(cause);
    jobs.add(Optional.empty());
  }

  /** Sends the last message, and waits a moment for the server to hear it. */
  void leave(Departure cause, ToServer last) {
    synchronized (this) {
      fail(cause);
      call.sendMessage(exit.pass(new Frame.Control<>(last)));
      call.halfClose();
    }
    call.request(Integer.MAX_VALUE);
    status.copy().completeOnTimeout(Status.CANCELLED, 5, TimeUnit.SECONDS).join();
  }

  /** Ends the call, and waits until the handler gets no more frames. */
  void close() {
    synchronized (this) {
      fail(new CancellationException());
      call.cancel("the site hangs up", null);
    }
    status.join();
  }

  void send(ToServer.Builder message) {
    send(new Frame.Control<>(message.build()));
  }

  synchronized void send(Frame<ToServer> frame) {
    if (!isOver()) {
      try {
        call.sendMessage(exit.pass(frame));
      } catch (RuntimeException e) {
        fail(e);
      }
    }
  }

  /** Sends scores that the log must tell from test scores. */
  synchronized void sendValidation(ToServer.Builder message) {
    exit.labelNext("validation: ");
    send(message);
  }

  void request(int frames) {
    call.request(frames);
  }

  boolean isReady() {
    return call.isReady();
  }

  boolean isOver() {
    return failure.isDone() || status.isDone();
  }

  private final class Receiver extends ClientCall.Listener<Frame<ToNode>> {
    @Override
    public void onMessage(Frame<ToNode> frame) {
      if (failure.isDone()) {
        return;
      }
      if (handler.isEmpty()) {
        greeting.add(Optional.of(frame.messageOr(ToNode.getDefaultInstance())));
        return;
      }
      try {
        handler.get().onMessage(frame);
      } catch (IllegalArgumentException e) {
        fail(Departure.violation(e.getMessage()));
      } catch (RuntimeException e) {
        fail(e);
      }
    }

    @Override
    public void onReady() {
      handler.ifPresent(Handler::onReady);
    }

    @Override
    public void onClose(Status end, Metadata trailers) {
      status.complete(end);
      greeting.add(Optional.empty());
      jobs.add(Optional.empty());
    }
  }
}
