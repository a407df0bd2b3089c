package dev.garrison.tools.site;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dev.garrison.cluster.node.Limits;
import dev.garrison.cluster.node.NodeOptions;
import dev.garrison.cluster.node.NodeServer;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.PluginRegistry;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.training.Kinds;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** Makes one run in this process, on a node, and at real sites. */
abstract class ThreePlaces extends SiteCommands {
  static final String SPLIT = "csv,file:@%s.csv,test-file:@a.csv";
  private static final String SHARED =
      " --model jvm-logistic --aggregator median --f 1 --test-data csv,file:@a.csv,test-share:0.5";

  /** The checksum of each step, like the other two. */
  List<?> inProcess(String folder, String options) throws Exception {
    train(
        options
            + SHARED
            + " --checkpoint-dir @"
            + folder
            + NAMES.stream()
                .map(SPLIT::formatted)
                .collect(Collectors.joining(" ", " --site-data ", "")));
    return Lists.transform(metrics(folder), StepMetrics::checksum);
  }

  List<?> onNode(String options) throws Exception {
    NodeOptions local =
        new NodeOptions(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.empty(),
            ImmutableList.of(),
            new TaskId("ps", 0),
            Limits.DEFAULT);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        NodeServer node = NodeServer.start(registry, local)) {
      String cluster =
          "{\"ps\":[\"127.0.0.1:%s\"],\"workers\":[\"127.0.0.1:%s\"]}".formatted(port, node.port());
      return inProcess(
          "node", options + " --insecure --no-wait --step-timeout none --server " + cluster);
    }
  }

  List<?> atSites(String options, String ofMembers) throws Exception {
    List<Future<Integer>> sites =
        NAMES.stream().map(name -> join(name, SPLIT + ofMembers)).toList();
    train(options + SHARED + served() + " --step-timeout none");
    assertComplete(sites);
    return Lists.transform(metrics("real"), StepMetrics::checksum);
  }
}
