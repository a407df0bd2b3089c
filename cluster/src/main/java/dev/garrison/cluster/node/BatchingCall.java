package dev.garrison.cluster.node;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ServerCall;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A call that is ready only on its connection's event loop. Vectors therefore wait in the outbox
 * for that thread, which sends all their frames in one write. From a worker's thread, each frame
 * would wake the loop and be written alone. Thread-safe.
 */
final class BatchingCall<I, O> extends SimpleForwardingServerCall<I, O> {
  private static final Logger LOG = LogManager.getLogger();

  private final EventExecutor loop;
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /** Used only on the event loop. */
  private Listener<I> listener;

  private BatchingCall(ServerCall<I, O> call, EventExecutor loop) {
    super(call);
    this.loop = loop;
  }

  /** Wraps a call and passes it to its handler. The calling thread must be the event loop. */
  static <I, O> Listener<I> start(
      ServerCall<I, O> call, EventExecutor loop, Function<ServerCall<I, O>, Listener<I>> handler) {
    BatchingCall<I, O> batching = new BatchingCall<>(call, loop);
    batching.listener = handler.apply(batching);
    return batching.listener;
  }

  @Override
  public boolean isReady() {
    if (loop.inEventLoop()) {
      return super.isReady();
    }
    if (!scheduled.getAndSet(true)) {
      try {
        loop.execute(this::notifyReady);
      } catch (RejectedExecutionException e) {
        LOG.debug("the node has closed, and sends nothing more", e);
      }
    }
    return false;
  }

  private void notifyReady() {
    scheduled.set(false);
    listener.onReady();
  }
}
