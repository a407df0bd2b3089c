package dev.garrison.cluster.remote;

import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes of the frames sent to a node and received from it, over all connections. This
 * excludes the overhead of their prefixes, TLS and TCP. Any thread.
 */
final class Traffic extends ClientStreamTracer.Factory {
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong received = new AtomicLong();

  @Override
  public ClientStreamTracer newClientStreamTracer(
      ClientStreamTracer.StreamInfo info, Metadata headers) {
    return new ClientStreamTracer() {
      @Override
      public void outboundWireSize(long bytes) {
        sent.addAndGet(bytes);
      }

      @Override
      public void inboundWireSize(long bytes) {
        received.addAndGet(bytes);
      }
    };
  }

  long sent() {
    return sent.get();
  }

  long received() {
    return received.get();
  }
}
