package dev.garrison.cluster.dial;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.marks.Internal;
import java.util.Optional;

/**
 * Where a node listens.
 *
 * @param slot the task that must be listening there
 * @param address with a port, as {@link dev.garrison.core.NodeAddresses} reads it
 */
public record NodeAddress(TaskId slot, HostAndPort address) {
  /** The task and its address, for messages. */
  @Override
  public String toString() {
    return slot + " at " + address;
  }

  /**
   * Returns the name of its machine. Nodes on loopback stand for separate machines, and have none.
   */
  @Internal
  public Optional<String> host() {
    return Optional.of(address.getHost()).filter(name -> NodeAddresses.loopback(address).isEmpty());
  }
}
