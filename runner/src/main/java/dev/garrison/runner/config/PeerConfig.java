package dev.garrison.runner.config;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes of a run without a server, each a process; this process is one of them.
 *
 * @param spec all nodes
 * @param nodes the same by id: job after job, in the order given
 * @param node id of this one
 * @param credentials as in {@link ClusterConfig}
 * @param swapTimeout longest time that a node waits for a neighbour
 */
public record PeerConfig(
    ClusterSpec spec,
    ImmutableList<NodeAddress> nodes,
    int node,
    Optional<Path> credentials,
    Duration swapTimeout) {

  /**
   * @param environment the process's environment variables
   * @return empty if all nodes are in this process
   */
  static Optional<PeerConfig> read(OptionValues options, Map<String, String> environment) {
    if (!HostFlags.PEERS.isGiven(options)) {
      return Optional.empty();
    }
    ClusterSpec spec =
        HostFlags.PEERS.blamedFor(() ->
            ClusterSource.read(HostFlags.PEERS.get(options), environment)
                .withFixedPorts("nodes without a server"));
    ImmutableList<NodeAddress> nodes = nodes(spec);
    int node =
        HostFlags.NODE.required(
            options, "say which of the %d --peers this process is, from 0".formatted(nodes.size()));
    if (node >= nodes.size()) {
      throw HostFlags.NODE.expected("0 to %d".formatted(nodes.size() - 1), node);
    }
    return Optional.of(
        new PeerConfig(
            spec,
            nodes,
            node,
            HostFlags.credentials(options, environment),
            Duration.ofMillis((long) (1000 * HostFlags.SWAP_TIMEOUT.get(options)))));
  }

  /** The nodes of a cluster by id. */
  public static ImmutableList<NodeAddress> nodes(ClusterSpec spec) {
    ImmutableList.Builder<NodeAddress> nodes = ImmutableList.builder();
    for (String job : spec.jobs().keySet()) {
      List<HostAndPort> addresses = spec.job(job);
      for (int k = 0; k < addresses.size(); k++) {
        nodes.add(new NodeAddress(new TaskId(job, k), addresses.get(k)));
      }
    }
    return nodes.build();
  }

  /** The slot of this process. */
  public TaskId slot() {
    return nodes.get(node).slot();
  }
}
