package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.submit.RunClient;
import dev.garrison.cluster.submit.RunServer;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.PluginSpec;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Trains on a node and submits a run to another, both by names that are given. */
final class HostNames {
  private HostNames() {}

  /**
   * @param hosts of the worker and of the parameter server
   */
  public static void main(String[] hosts) throws Exception {
    CertificateAuthority authority = CertificateAuthority.create("aa");
    try (TestNodes nodes = new TestNodes(1, Optional.of(authority));
        RunServer server =
            new RunServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                nodes.credentials(TestNodes.SERVER),
                script -> new ProcessBuilder("sh", "-c", script).start())) {
      HostAndPort worker = address(hosts[0], nodes.addresses().get(0).address().getPort());
      try (RemotePool pool =
          TestRuns.dial(
              ImmutableList.of(new NodeAddress(TestNodes.slot(0), worker)),
              nodes.credentials(TestNodes.SERVER),
              nodes.run(
                  PluginSpec.of("toy"), WorkerPoolContract.settings(0), ToyExperiment.DIMENSION),
              FixedTimeout.none(),
              1,
              0,
              Optional.empty(),
              () -> false)) {
        pool.awaitReady(TestRuns.LONG);
        System.out.println("proposals of " + WorkerPoolContract.ids(pool, 0));
      }
      try (RunClient client =
          new RunClient(
              address(hosts[1], server.port()),
              nodes.credentials(TaskId.CLIENT),
              TestNodes.SERVER,
              TestRuns.LONG)) {
        System.out.println("stopped " + client.submit("exit 7", new Silent()));
      }
    }
  }

  private static HostAndPort address(String host, int port) {
    return ClusterSpec.parse("{\"job\": [\"" + host + ":" + port + "\"]}").job("job").get(0);
  }

  private static final class Silent implements RunClient.Watcher {
    @Override
    public void accepted(String run) {}

    @Override
    public void output(boolean error, byte[] text, long lost) {}

    @Override
    public void lost(String reason) {
      throw new AssertionError(reason);
    }
  }
}
