package dev.garrison.benchmarks;

import static dev.garrison.benchmarks.WireBenchmark.median;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.peers.PeerNode;
import dev.garrison.cluster.peers.PeerSetup;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.process.ConsoleProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;

/**
 * {@code bin/benchmark --peers}: how fast two neighbours without a server swap their models, over
 * TLS on this machine. Exit status 2 for a mistake of the user's.
 */
public final class PeerBenchmark extends ConsoleProgram {
  private static final int WARM_UP = 5;
  private static final Duration PATIENCE = Duration.ofSeconds(120);

  private static final CommandSyntax SYNTAX =
      BenchmarkProgram.chosenBy(
          "peers",
          "garrison benchmark --peers [--d D] [--steps STEPS] [--insecure]",
          "Times how two nodes without a server swap their models.");
  private static final Option<Integer> D =
      SYNTAX.integer("d", "D", 1, "parameters").orElse(25_000_000);
  private static final Option<Integer> STEPS =
      SYNTAX.integer("steps", "STEPS", 1, "number of swaps").orElse(30);
  private static final Option<Boolean> INSECURE =
      SYNTAX.flag("insecure", "plain text instead of TLS 1.3");

  private PeerBenchmark() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line
   */
  public static void main(String[] words) {
    exit(() -> program().run(words));
  }

  static BenchmarkProgram program() {
    return new BenchmarkProgram(
        SYNTAX,
        arguments ->
            run(
                D.get(arguments),
                STEPS.get(arguments),
                INSECURE.isGiven(arguments)
                    ? Optional.empty()
                    : Optional.of(CertificateAuthority.create("be"))));
  }

  private static void run(int d, int steps, Optional<CertificateAuthority> authority)
      throws IOException {
    System.out.printf(
        "%s, %s%n", BenchmarkProgram.machine(), authority.isPresent() ? "TLS 1.3" : "plain text");
    HostAndPort[] addresses = {address(), address()};
    float[] model = new float[d];
    try (PeerNode one = open(0, addresses, d, authority);
        PeerNode other = open(1, addresses, d, authority)) {
      one.awaitAll(1, PATIENCE, false, () -> false);
      other.awaitAll(1, PATIENCE, false, () -> false);
      Runnable swap =
          () -> {
            one.say(0, false, model, 1);
            other.say(0, false, model, 0);
            hear(one, 1);
            hear(other, 0);
          };
      for (int k = 0; k < WARM_UP; k++) {
        swap.run();
      }
      double millis = median(steps, swap);
      System.out.printf(
          "d=%d: a swap takes %.1f ms (%.2f GB/s, both ways together)%n",
          d, millis, 8e-6 * d / millis);
    }
  }

  private static HostAndPort address() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return HostAndPort.fromParts("127.0.0.1", free.getLocalPort());
    }
  }

  private static PeerNode open(
      int node, HostAndPort[] addresses, int d, Optional<CertificateAuthority> authority)
      throws IOException {
    int other = 1 - node;
    return PeerNode.open(
        new PeerSetup(
            node,
            addresses[node],
            ImmutableSortedMap.of(
                other, new NodeAddress(new TaskId("peers", other), addresses[other])),
            authority.map(all -> all.issue(new TaskId("peers", node))),
            d,
            new Float32(),
            "00".repeat(32)));
  }

  private static void hear(PeerNode node, int neighbour) {
    Optional<Neighbours.Message> next = node.hear(neighbour);
    while (next.isEmpty()) {
      node.awaitNews(PATIENCE);
      next = node.hear(neighbour);
    }
    next.get().close();
  }
}
