package dev.garrison.runner.transport;

import com.google.common.net.HostAndPort;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.cluster.dial.AddressBook;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.runner.config.ClusterConfig;
import dev.garrison.runner.config.RunConfig;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Tells which nodes host a run's workers, so that a finding can name the machine. */
public final class WorkerNodes {
  private WorkerNodes() {}

  /** Returns texts like {@code workers:1 at beta:7001} by worker; none without a cluster. */
  public static Map<Integer, String> of(RunConfig config, Copies copies) {
    if (config.cluster().isEmpty()) {
      return Map.of();
    }
    ClusterConfig cluster = config.cluster().get();
    List<String> nodes = cluster.workers().stream().map(node -> name(cluster, node)).toList();
    Map<Integer, String> byWorker = new TreeMap<>();
    for (int worker = 0; worker < copies.workers(); worker++) {
      // Each row of a worker has a sender of its own, and the senders take the nodes in turn
      Set<String> own = new LinkedHashSet<>();
      copies.senders(Set.of(worker)).forEach(sender -> own.add(nodes.get(sender % nodes.size())));
      byWorker.put(worker, String.join(" and ", own));
    }
    return byWorker;
  }

  private static String name(ClusterConfig cluster, NodeAddress node) {
    HostAndPort address =
        cluster
            .addressBook()
            .flatMap(folder -> new AddressBook(folder).find(node.slot()))
            .orElse(node.address());
    return (address.getPort() == 0 ? node.slot() : new NodeAddress(node.slot(), address))
        .toString();
  }
}
