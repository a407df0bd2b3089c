package dev.garrison.deploy.remote;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Multimaps;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.process.Daemons;
import dev.garrison.deploy.launchers.Launcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Starts the nodes of a cluster on their hosts, and restarts those that end until the deployment is
 * closed. One thread.
 */
public final class Deployment implements AutoCloseable {
  private static final long KILLED_SECONDS = 5;

  private final Duration inOrder;
  private final ImmutableList<NodeSupervisor> keepers;
  private final List<Thread> threads = new ArrayList<>();
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("clock of connections"));

  /**
   * @param launcher opens shells on the hosts
   * @param patience how long to retry a host that cannot be reached at first, if that may help
   * @param restarts whether a node that was up and ends is started again
   * @param inOrder how long nodes have to end gracefully; longer than any of them needs
   */
  public Deployment(
      List<Node> nodes,
      Launcher launcher,
      Bootstrap bootstrap,
      Distribution distribution,
      Progress progress,
      Duration patience,
      boolean restarts,
      Duration inOrder) {
    this.inOrder = inOrder;
    // A host's nodes get consecutive numbers, and so do containers, which may share a machine
    List<Node> byHost = Multimaps.index(nodes, node -> node.address().getHost()).values().asList();
    NodeSupervisor.Common common =
        new NodeSupervisor.Common(
            launcher, distribution, progress, clock, new ConnectionLimiter(), patience, restarts);
    this.keepers =
        nodes.stream()
            .map(node -> new NodeSupervisor(node, bootstrap.withCard(byHost.indexOf(node)), common))
            .collect(ImmutableList.toImmutableList());
  }

  /**
   * Connects to all hosts. Called once.
   *
   * @return completes when every node is up or has failed, with the slots of those that are up
   */
  public CompletableFuture<ImmutableSet<TaskId>> start() {
    for (NodeSupervisor keeper : keepers) {
      threads.add(Daemons.start("node " + keeper.node(), keeper));
    }
    return all(NodeSupervisor::settled)
        .thenApply(done ->
            keepers.stream()
                .filter(keeper -> keeper.settled().getNow(false))
                .map(keeper -> keeper.node().slot())
                .collect(toImmutableSet()));
  }

  /** Completes when no node is left and none will be restarted. */
  public CompletableFuture<Void> gone() {
    return all(NodeSupervisor::gone);
  }

  /** What nodes have said that came of their work, by their place among the nodes. */
  public ImmutableSortedMap<Integer, String> results() {
    ImmutableSortedMap.Builder<Integer, String> all = ImmutableSortedMap.naturalOrder();
    for (int k = 0; k < keepers.size(); k++) {
      int node = k;
      keepers.get(k).result().ifPresent(result -> all.put(node, result));
    }
    return all.build();
  }

  /** Ends every node gracefully, and cuts the connections to those that take too long. */
  @Override
  public void close() {
    keepers.forEach(NodeSupervisor::end);
    join(inOrder.toSeconds());
    keepers.forEach(NodeSupervisor::kill);
    join(KILLED_SECONDS);
    clock.shutdownNow();
  }

  private CompletableFuture<Void> all(Function<NodeSupervisor, CompletableFuture<?>> what) {
    return CompletableFuture.allOf(keepers.stream().map(what).toArray(CompletableFuture<?>[]::new));
  }

  private void join(long seconds) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (Thread thread : threads) {
      Uninterruptibles.joinUninterruptibly(thread, end - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
  }
}
