package dev.garrison.deploy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.deploy.node.PeerMain;
import dev.garrison.deploy.remote.Deployment;
import dev.garrison.deploy.remote.Distribution;
import dev.garrison.deploy.remote.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Starts nodes that train without a server, and waits until they are done. One thread. */
record PeersCommand(PeersRequest request, CompletableFuture<Integer> signal) {
  private static final int FAILED = 1;
  private static final int DEGRADED = 3;

  /**
   * Runs the command until all nodes are done, or it is asked to end.
   *
   * @param home folder with {@code bin}
   * @return exit status
   */
  int run(Path home) throws IOException, InterruptedException {
    CredentialStore store =
        new CredentialStore(CredentialStore.clusters(System.getenv()), request.spec());
    if (!request.insecure()) {
      request.addresses().keySet().forEach(store::issue);
    }
    try (Distribution distribution = request.hosts().distribution(home, request.plugins());
        Deployment deployment = deployment(distribution, store)) {
      CompletableFuture<ImmutableSet<TaskId>> started = deployment.start();
      CompletableFuture.anyOf(started, signal).join();
      if (!signal.isDone()) {
        int up = started.join().size();
        int wanted = request.addresses().size();
        if (up < wanted) {
          System.err.printf("error: %d of %d nodes came up; they are taken down%n", up, wanted);
          return FAILED;
        }
        System.out.printf("%d nodes are up and train; Ctrl-C has them save and end%n", up);
        System.out.flush();
        CompletableFuture.anyOf(signal, deployment.gone()).join();
      }
      if (signal.isDone()) {
        System.err.println(DeployCommand.DOWN);
        deployment.close();
      }
      return report(deployment.results());
    }
  }

  private int report(ImmutableSortedMap<Integer, String> results) {
    boolean stopped = signal.isDone();
    System.out.print(PeersSummary.of(results, request.addresses().size(), stopped));
    if (stopped && !request.folder().equals("-")) {
      System.out.printf(
          "the same command with --checkpoint-dir %s in --runner goes on from there%n",
          request.folder());
    }
    if (stopped) {
      boolean cutShort =
          results.size() < request.addresses().size() || PeersSummary.wasStopped(results);
      return cutShort ? signal.join() : 0;
    }
    if (results.size() < request.addresses().size()) {
      return FAILED;
    }
    return PeersSummary.isDegraded(results) ? DEGRADED : 0;
  }

  private Deployment deployment(Distribution distribution, CredentialStore store)
      throws InterruptedException {
    ImmutableList<TaskId> slots = request.addresses().keySet().asList();
    ImmutableList.Builder<Node> nodes = ImmutableList.builder();
    for (int id = 0; id < slots.size(); id++) {
      TaskId slot = slots.get(id);
      nodes.add(
          new Node(
              slot,
              request.addresses().get(slot),
              request.nice().contains(slot.job()),
              PeerMain.class.getName(),
              request.words(id, distribution.plugins()),
              request.insecure() ? Optional.empty() : Optional.of(store.signer()),
              Optional.empty()));
    }
    return request
        .hosts()
        .deployment(nodes.build(), distribution, request.restarts(), PeerMain.LAST_WORDS);
  }
}
