package dev.garrison.runner.config;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Path;
import java.time.Duration;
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
    ClusterSpec spec;
    try {
      spec =
          ClusterSource.read(HostFlags.PEERS.get(options), environment)
              .withFixedPorts("nodes without a server");
    } catch (UserException e) {
      throw e.inOption(HostFlags.PEERS.name());
    }
    ImmutableList<NodeAddress> nodes = nodes(spec);
    int node =
        HostFlags.NODE.required(
            options, "say which of the %d --peers this process is, from 0".formatted(nodes.size()));
    if (node >= nodes.size()) {
      throw UserException.expected(
          HostFlags.NODE.name(), "0 to %d".formatted(nodes.size() - 1), node);
    }
    return Optional.of(
        new PeerConfig(
            spec,
            nodes,
            node,
            Topology.credentials(options, environment),
            Duration.ofMillis((long) (1000 * HostFlags.SWAP_TIMEOUT.get(options)))));
  }

  /** The nodes of a cluster by id. */
  public static ImmutableList<NodeAddress> nodes(ClusterSpec spec) {
    ImmutableList.Builder<NodeAddress> nodes = ImmutableList.builder();
    spec.jobs()
        .forEach(
            (job, addresses) -> {
              for (int k = 0; k < addresses.size(); k++) {
                nodes.add(new NodeAddress(new TaskId(job, k), addresses.get(k)));
              }
            });
    return nodes.build();
  }

  /** The slot of this process. */
  public TaskId slot() {
    return nodes.get(node).slot();
  }
}
