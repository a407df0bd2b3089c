package dev.garrison.cluster.peers;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.testing.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/** Nodes on this machine that are all neighbours of each other. */
final class TestPeers {
  static final Duration LONG = Duration.ofMinutes(5);
  static final String SAME = "ab".repeat(32);

  private final int[] ports;
  private final int dimension;
  private final Codec codec;
  private final Optional<CertificateAuthority> authority;

  TestPeers(int nodes, int dimension, Codec codec, Optional<CertificateAuthority> authority)
      throws IOException {
    this.ports = FreePorts.take(nodes);
    this.dimension = dimension;
    this.codec = codec;
    this.authority = authority;
  }

  TestPeers(int nodes, int dimension) throws IOException {
    this(nodes, dimension, new Float32(), Optional.empty());
  }

  static TaskId slot(int node) {
    return new TaskId("peers", node);
  }

  HostAndPort address(int node) {
    return HostAndPort.fromParts("127.0.0.1", ports[node]);
  }

  PeerSetup setup(int node, TaskId certificate, String agreement) {
    return new PeerSetup(
        node,
        address(node),
        IntStream.range(0, ports.length)
            .filter(other -> other != node)
            .boxed()
            .collect(
                ImmutableSortedMap.toImmutableSortedMap(
                    Integer::compare,
                    other -> other,
                    other -> new NodeAddress(slot(other), address(other)))),
        authority.map(issuer -> issuer.issue(certificate)),
        dimension,
        codec,
        agreement);
  }

  PeerNode open(int node) throws IOException {
    return PeerNode.open(setup(node, slot(node), SAME));
  }

  /** Waits for the next message of a neighbour. */
  static Neighbours.Message hear(PeerNode node, int neighbour) {
    long end = System.nanoTime() + LONG.toNanos();
    while (System.nanoTime() < end) {
      Optional<Neighbours.Message> next = node.hear(neighbour);
      if (next.isPresent()) {
        return next.get();
      }
      node.awaitNews(Duration.ofSeconds(1));
    }
    throw new AssertionError("node " + neighbour + " says nothing");
  }

  /** Waits until something holds. */
  static void until(PeerNode node, java.util.function.BooleanSupplier what) {
    long end = System.nanoTime() + LONG.toNanos();
    while (!what.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new AssertionError("it did not come to that");
      }
      node.awaitNews(Duration.ofMillis(100));
    }
  }
}
