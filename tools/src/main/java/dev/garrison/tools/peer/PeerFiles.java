package dev.garrison.tools.peer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserJson;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What ECL-ISVR's two files say of the nodes.
 *
 * @param cluster addresses of all, in the order of the node list
 * @param node number of the one that is asked for
 * @param round its local steps from one exchange with a neighbour to the next
 * @param degree its number of edges
 */
record PeerFiles(ClusterSpec cluster, int node, int round, int degree) {
  private static final int ROUND = 8;

  /**
   * Reads both.
   *
   * @param list the graph
   * @param hosts the addresses
   * @param name of the node that is asked for
   * @throws UserException naming the file and what is missing in it
   */
  static PeerFiles read(Path list, Path hosts, String name) {
    Map<String, HostAndPort> addresses = new LinkedHashMap<>();
    for (UserJson host : UserJson.read(hosts).get("hosts").items()) {
      if (addresses.put(host.get("name").word(), address(host)) != null) {
        throw host.get("name").expected("a name that no other host has");
      }
    }
    UserJson nodes = UserJson.read(list).get("nodes");
    List<String> names = nodes.members().keySet().asList();
    if (!names.contains(name)) {
      throw new UserException(
          "NODE: no \"%s\" in %s; nodes: %s".formatted(name, list, String.join(", ", names)));
    }
    for (String node : names) {
      if (!addresses.containsKey(node)) {
        throw new UserException("%s: has no address of %s".formatted(hosts, node));
      }
    }
    return new PeerFiles(
        new ClusterSpec(
            ImmutableMap.of(
                "peers",
                names.stream().map(addresses::get).collect(ImmutableList.toImmutableList()))),
        names.indexOf(name),
        nodes.get(name).find("round").map(UserJson::integer).orElse(ROUND),
        nodes
            .get(name)
            .find("edges")
            .map(edges -> edges.isList() ? edges.items().size() : edges.members().size())
            .orElse(0));
  }

  private static HostAndPort address(UserJson host) {
    String text = host.get("addr").word() + ":" + host.get("port").integer();
    try {
      return NodeAddresses.parse(text);
    } catch (UserException e) {
      throw host.error(e);
    }
  }

  /** Whether all nodes are on this machine, and need no encryption. */
  boolean areHere() {
    return cluster.nodes().stream().allMatch(node -> NodeAddresses.loopback(node).isPresent());
  }
}
