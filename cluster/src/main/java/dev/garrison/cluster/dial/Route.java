package dev.garrison.cluster.dial;

import io.grpc.ManagedChannel;
import java.util.Optional;

/** The way to one node. Its {@code toString} names the node for people. Any thread. */
public interface Route {
  /**
   * A channel that connects at its first call. Closed by the caller.
   *
   * @throws RuntimeException if there is no way at the moment
   */
  ManagedChannel channel();

  /** Returns the name of the node's machine, if that is known. */
  default Optional<String> host() {
    return Optional.empty();
  }
}
