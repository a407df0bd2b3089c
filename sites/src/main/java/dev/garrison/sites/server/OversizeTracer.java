package dev.garrison.sites.server;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;

/**
 * Learns that a call ended at an oversized frame, which gRPC tells its listener only as a
 * cancellation.
 */
final class OversizeTracer extends ServerStreamTracer {
  /** Gives each call one. */
  static final class PerCall extends ServerStreamTracer.Factory {
    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
      return new OversizeTracer();
    }
  }

  private static final Context.Key<OversizeTracer> CURRENT = Context.key("oversize");

  private volatile boolean oversized;

  /** Why the call whose listener is running was cancelled. */
  static Status cancellation() {
    return CURRENT.get().oversized
        ? Status.RESOURCE_EXHAUSTED.withDescription("it sent an oversized frame, or too many pings")
        : Status.UNAVAILABLE.withDescription("the connection ended");
  }

  @Override
  public Context filterContext(Context context) {
    return context.withValue(CURRENT, this);
  }

  @Override
  public void streamClosed(Status status) {
    oversized = status.getCode() == Status.Code.RESOURCE_EXHAUSTED;
  }
}
