package dev.garrison.cluster.listen;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tells a {@link Caller} when its call ends. gRPC itself reports that only once the other end has
 * read everything. Thread-safe.
 */
final class OneCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
  private final Caller caller;
  private final AtomicBoolean ended = new AtomicBoolean();

  /** Wraps a call that the caller has begun. */
  OneCall(ServerCall<Q, A> call, Caller caller) {
    super(call);
    this.caller = caller;
  }

  Listener<Q> start(ServerCallHandler<Q, A> handler, Metadata headers) {
    try {
      return new SimpleForwardingServerCallListener<>(handler.startCall(this, headers)) {
        @Override
        public void onCancel() {
          end();
          super.onCancel();
        }

        @Override
        public void onComplete() {
          end();
          super.onComplete();
        }
      };
    } catch (RuntimeException | Error e) {
      end();
      throw e;
    }
  }

  @Override
  public void close(Status status, Metadata trailers) {
    end();
    super.close(status, trailers);
  }

  private void end() {
    if (!ended.getAndSet(true)) {
      caller.endCall();
    }
  }
}
