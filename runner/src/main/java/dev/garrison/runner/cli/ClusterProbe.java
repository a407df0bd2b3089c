package dev.garrison.runner.cli;

import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Finds out within seconds whether a cluster is up. It sends nothing. */
final class ClusterProbe {
  private static final int WAIT_SECONDS = 5;
  private static final int AT_A_TIME = 64;

  private ClusterProbe() {}

  /** Whether at least one of these addresses accepts a connection. */
  static boolean anyListens(Collection<HostAndPort> nodes) {
    List<Callable<HostAndPort>> tries =
        nodes.stream().<Callable<HostAndPort>>map(node -> () -> connect(node)).toList();
    ExecutorService threads =
        Executors.newFixedThreadPool(AT_A_TIME, new ThreadFactoryBuilder().setDaemon(true).build());
    try {
      threads.invokeAny(tries, WAIT_SECONDS, TimeUnit.SECONDS);
      return true;
    } catch (ExecutionException | TimeoutException noneListens) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted while looking for the cluster");
    } finally {
      threads.shutdownNow();
    }
  }

  private static HostAndPort connect(HostAndPort node) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(node.getHost(), node.getPort()), 1000 * WAIT_SECONDS);
      return node;
    }
  }
}
