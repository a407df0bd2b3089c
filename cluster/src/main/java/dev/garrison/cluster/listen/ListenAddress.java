package dev.garrison.cluster.listen;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.slurm.SlurmJob;
import dev.garrison.core.NodeAddresses;
import java.net.InetSocketAddress;

/** Chooses where a node listens, given its address in the cluster. */
public final class ListenAddress {
  private ListenAddress() {}

  /**
   * Returns a loopback address unchanged, and otherwise all interfaces, since a host often resolves
   * its own name differently than other hosts do.
   */
  public static InetSocketAddress of(HostAndPort address) {
    return NodeAddresses.loopback(SlurmJob.current().address(address))
        .map(loopback -> new InetSocketAddress(loopback, address.getPort()))
        .orElseGet(() -> new InetSocketAddress(address.getPort()));
  }
}
