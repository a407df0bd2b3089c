package dev.garrison.cluster.pools;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;

/** The way to a worker that dials the server, and so cannot be dialled. Any thread. */
public interface InboundRoute extends Route {
  /** The pool's end. */
  interface Link {
    /**
     * Takes over a call on which the run is open. The one before must have ended.
     *
     * @param account of the site that has dialled
     * @param resumes whether the worker gets its last known state
     */
    void attach(ClientCall<Frame<ToNode>, Frame<ToServer>> call, Account account, boolean resumes);
  }

  /** Called once, by the pool's constructor. */
  void bind(Link link);

  /** Whether the model's running averages precede each step. */
  boolean needsAverages();

  @Override
  default ManagedChannel channel() {
    throw new IllegalStateException(this + " dials by itself");
  }
}
