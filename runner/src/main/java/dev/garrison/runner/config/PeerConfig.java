package dev.garrison.runner.config;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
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
  static final String PEERS = "peers";
  private static final String NODE = "node";
  private static final String SWAP_TIMEOUT = "swap-timeout";
  private static final int SWAP_SECONDS = 10;

  /**
   * @param environment the process's environment variables
   * @return empty if all nodes are in this process
   */
  static Optional<PeerConfig> read(OptionValues options, Map<String, String> environment) {
    if (!options.has(PEERS)) {
      for (String option : List.of(NODE, SWAP_TIMEOUT)) {
        if (options.has(option)) {
          throw UserException.option(
              option, "is about nodes in processes of their own; say where they are, with --peers");
        }
      }
      return Optional.empty();
    }
    if (options.has("server")) {
      throw new UserException(
          "--peers, --server: give one of the two: nodes among themselves, or with a server");
    }
    ClusterSpec spec;
    try {
      spec =
          ClusterSource.read(options.text(PEERS).orElseThrow(), environment)
              .withFixedPorts("nodes without a server");
    } catch (UserException e) {
      throw e.inOption(PEERS);
    }
    ImmutableList<NodeAddress> nodes = nodes(spec);
    options.required(
        NODE, "say which of the %d --peers this process is, from 0".formatted(nodes.size()));
    int node = options.integer(NODE, 0, 0);
    if (node >= nodes.size()) {
      throw UserException.expected(NODE, "0 to %d".formatted(nodes.size() - 1), node);
    }
    double seconds = options.real(SWAP_TIMEOUT, SWAP_SECONDS);
    if (!(seconds > 0)) {
      throw UserException.expected(SWAP_TIMEOUT, "seconds, more than 0", seconds);
    }
    return Optional.of(
        new PeerConfig(
            spec,
            nodes,
            node,
            Topology.credentials(options, environment),
            Duration.ofMillis((long) (1000 * seconds))));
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
