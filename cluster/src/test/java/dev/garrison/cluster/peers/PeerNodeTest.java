package dev.garrison.cluster.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.codec.Bfloat16;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.cluster.listen.ManyAddresses;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neighbours over real connections on this machine. */
@Timeout(600)
class PeerNodeTest {
  private static final int D = 200_000;

  private static float[] vector(int dimension, float first) {
    float[] values = new float[dimension];
    for (int k = 0; k < dimension; k++) {
      values[k] = first + k;
    }
    return values;
  }

  /** Whether half a second has gone by: who does not find together by then is not to do so. */
  private static BooleanSupplier soon() {
    long end = System.nanoTime() + Duration.ofMillis(500).toNanos();
    return () -> System.nanoTime() > end;
  }

  @Test
  void aNeighbourLearnsThatANodeIsHeldUp() throws IOException {
    TestPeers two = new TestPeers(2, 1);
    try (PeerNode one = two.open(0);
        PeerNode other = two.open(1)) {
      TestPeers.until(one, () -> one.isThere(1));
      assertEquals(-1, other.waitedIn(0));
      one.sayWaiting(7);
      one.say(8, false, new float[1], 1);
      TestPeers.hear(other, 0).close();
      assertEquals(7, other.waitedIn(0));
    }
  }

  @Test
  void vectorsGoBothWaysInOrder() throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("aa");
    TestPeers peers = new TestPeers(3, D, new Float32(), Optional.of(authority));
    try (PeerNode zero = peers.open(0);
        PeerNode one = peers.open(1);
        PeerNode two = peers.open(2)) {
      zero.awaitAll(1, TestPeers.LONG, false, () -> false);
      assertEquals(2, zero.say(5, true, vector(D, 1), 1, 2));
      assertEquals(1, zero.say(6, false, vector(D, 2), 2));
      try (Neighbours.Message message = TestPeers.hear(one, 0)) {
        assertTrue(message.asks());
        assertEquals(5, message.step());
        assertArrayEquals(vector(D, 1), message.values());
      }
      try (Neighbours.Message first = TestPeers.hear(two, 0);
          Neighbours.Message second = TestPeers.hear(two, 0)) {
        assertArrayEquals(vector(D, 1), first.values());
        assertArrayEquals(vector(D, 2), second.values());
        assertFalse(second.asks());
      }
      one.say(7, false, vector(D, 3), 0);
      try (Neighbours.Message message = TestPeers.hear(zero, 1)) {
        assertArrayEquals(vector(D, 3), message.values());
      }
      assertTrue(zero.traffic().sent() > 3L * Float.BYTES * D);
      assertTrue(zero.traffic().received() > (long) Float.BYTES * D);
    }
  }

  @Test
  @Tag("gate")
  void manyNeighboursMayBeOnOneMachine() throws IOException {
    int many = 20;
    TestPeers peers = new TestPeers(many, 10);
    List<PeerNode> nodes = new ArrayList<>();
    try {
      for (int node = 0; node < many; node++) {
        nodes.add(peers.open(node));
      }
      nodes.forEach(node -> node.awaitAll(1, TestPeers.LONG, false, () -> false));
      assertEquals(
          many - 1, nodes.get(0).say(1, false, vector(10, 1), IntStream.range(1, many).toArray()));
    } finally {
      nodes.parallelStream().forEach(PeerNode::close);
    }
  }

  @Test
  void oneNeighbourWithAnotherSchemaStopsOnlyItself() throws IOException {
    TestPeers peers = new TestPeers(3, 10);
    try (PeerNode zero = peers.open(0);
        PeerNode one = peers.open(1);
        PeerNode odd = PeerNode.open(peers.setup(2, TestPeers.slot(2), TestPeers.SAME + "cd"))) {
      assertThrows(UserException.class, () -> odd.awaitAll(1, TestPeers.LONG, false, () -> false));
      for (PeerNode node : List.of(zero, one)) {
        node.awaitAll(1, Duration.ZERO, false, () -> false);
      }
      assertEquals(1, zero.say(1, false, vector(10, 1), 1, 2));
    }
  }

  @Test
  void aCodecShortensVectors() throws IOException {
    TestPeers peers = new TestPeers(2, 100, new Bfloat16(), Optional.empty());
    try (PeerNode zero = peers.open(0);
        PeerNode one = peers.open(1)) {
      zero.awaitAll(1, TestPeers.LONG, false, () -> false);
      zero.say(0, false, vector(100, 1000), 1);
      try (Neighbours.Message message = TestPeers.hear(one, 0)) {
        assertEquals(1000, message.values()[0]);
        assertEquals(1096, message.values()[99]);
      }
    }
  }

  /** A neighbour that does not listen costs its own messages, and no memory here. */
  @Test
  void whoDoesNotHearIsToldLess() throws IOException {
    TestPeers peers = new TestPeers(2, D);
    try (PeerNode zero = peers.open(0);
        PeerNode one = peers.open(1)) {
      zero.awaitAll(1, TestPeers.LONG, false, () -> false);
      int sent = 0;
      for (int k = 0; k < 100; k++) {
        sent += zero.say(k, false, vector(D, k), 1);
      }
      assertTrue(sent >= 2 && sent < 100, "sent " + sent);
      long last = -1;
      for (int k = 0; k < sent; k++) {
        try (Neighbours.Message message = TestPeers.hear(one, 0)) {
          assertTrue(message.step() > last);
          last = message.step();
          assertArrayEquals(vector(D, last), message.values());
        }
      }
    }
  }

  @Test
  void whoIsDoneIsNotMissed() throws IOException {
    TestPeers peers = new TestPeers(2, 10);
    try (PeerNode one = peers.open(1)) {
      try (PeerNode zero = peers.open(0)) {
        zero.awaitAll(1, TestPeers.LONG, false, () -> false);
        zero.say(1, false, vector(10, 1), 1);
      }
      TestPeers.until(one, () -> one.isDone(0) && !one.isThere(0));
      try (Neighbours.Message message = TestPeers.hear(one, 0)) {
        assertEquals(1, message.step());
      }
      // It comes back, as after a crash: the one that dials finds it
      try (PeerNode again = peers.open(0)) {
        again.awaitAll(1, TestPeers.LONG, false, () -> false);
        again.say(2, false, vector(10, 2), 1);
        try (Neighbours.Message message = TestPeers.hear(one, 0)) {
          assertEquals(2, message.step());
        }
        assertFalse(one.isDone(0));
      }
    }
  }

  @Test
  void garbageIsCountedAndEndsTheConnection() throws IOException {
    TestPeers peers = new TestPeers(3, 10);
    try (PeerNode zero = peers.open(0);
        PeerNode one = peers.open(1);
        PeerNode two = peers.open(2)) {
      zero.awaitAll(1, TestPeers.LONG, false, () -> false);
      one.awaitAll(1, TestPeers.LONG, false, () -> false);
      two.awaitAll(1, TestPeers.LONG, false, () -> false);
      one.sayGarbage(new byte[] {7, 7, 7}, 0);
      TestPeers.until(zero, () -> zero.malformed(1) == 1);
      two.say(1, false, vector(10, 1), 0);
      TestPeers.hear(zero, 2).close();
      // It may come back. The old connection lingers for a moment, so a vector proves the new one.
      TestPeers.until(zero, () -> zero.connections(1) > 1);
      zero.say(1, false, vector(10, 1), 1);
      TestPeers.hear(one, 0).close();
      one.say(1, false, vector(10, 1), 0);
      TestPeers.hear(zero, 1).close();
    }
  }

  @Test
  @Tag("gate")
  void aFloodSparesANeighboursAddress() throws IOException {
    TestPeers peers =
        new TestPeers(2, 10, new Float32(), Optional.of(CertificateAuthority.create("aa")));
    try (PeerNode zero = peers.open(0);
        PeerNode one = peers.open(1)) {
      TestPeers.until(zero, () -> zero.isThere(1) && one.isThere(0));
      ManyAddresses.assertDisplaceOnlyEachOther(peers.address(0).getPort(), Listener.STRANGERS + 2);
    }
  }

  @Test
  void strangersDoNotKeepANeighbourOut() throws IOException {
    TestPeers peers = new TestPeers(2, 10);
    try (PeerNode zero = peers.open(0);
        Closer closer = Closer.create()) {
      for (int k = 0; k < 40; k++) {
        Socket idle = new Socket(InetAddress.getLoopbackAddress(), peers.address(0).getPort());
        // The peer greets each connection that it admits
        assertTrue(closer.register(idle).getInputStream().read() >= 0, "connection " + k);
      }
      try (PeerNode one = peers.open(1)) {
        TestPeers.until(zero, () -> zero.isThere(1) && one.isThere(0));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aFloodOfValidMessagesEndsTheConnectionAtEitherEnd(int liar) throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("aa");
    TestPeers peers = new TestPeers(2, 10, new Float32(), Optional.of(authority));
    try (PeerNode honest = peers.open(1 - liar);
        PeerNode other = peers.open(liar)) {
      TestPeers.until(other, () -> honest.isThere(liar) && other.isThere(1 - liar));
      for (int round = 0; round < 40_000; round++) {
        other.sayWaiting(round);
      }
      TestPeers.until(honest, () -> honest.connections(liar) > 1 || honest.waitedIn(liar) > 30_000);
      assertTrue(honest.connections(liar) > 1);
    }
  }

  @Test
  @Tag("gate")
  void aNeighbourThatRunsFarAheadStaysConnected() throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("aa");
    TestPeers peers = new TestPeers(2, 1, new Float32(), Optional.of(authority));
    try (PeerNode slow = peers.open(0);
        PeerNode fast = peers.open(1)) {
      TestPeers.until(fast, () -> slow.isThere(1) && fast.isThere(0));
      int sent = 0;
      for (int round = 0; round < 20_000; round++) {
        sent += fast.say(round, false, vector(1, 1), 0);
      }
      for (int k = 0; k < sent; k++) {
        TestPeers.hear(slow, 1).close();
      }
      assertEquals(1, slow.connections(1));
    }
  }

  @Test
  void nodesWithAnotherTaskDoNotFindTogether() throws IOException {
    TestPeers peers = new TestPeers(2, 10);
    try (PeerNode zero = peers.open(0);
        PeerNode other = PeerNode.open(peers.setup(1, TestPeers.slot(1), "cd".repeat(32)))) {
      other.awaitAll(1, TestPeers.LONG, false, soon());
      assertFalse(other.isThere(0));
      assertFalse(zero.isThere(1));
    }
  }

  @Test
  void aNodeWithAnothersCertificateIsNoNeighbour() throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("aa");
    TestPeers peers = new TestPeers(3, 10, new Float32(), Optional.of(authority));
    // It says that it is node 1, and has the certificate of node 2
    try (PeerNode zero = peers.open(0);
        PeerNode liar = PeerNode.open(peers.setup(1, TestPeers.slot(2), TestPeers.SAME))) {
      liar.awaitAll(1, TestPeers.LONG, false, soon());
      assertFalse(zero.isThere(1));
    }
  }

  @Test
  void othersCannotReachPlainText() throws IOException {
    PeerSetup setup = new TestPeers(2, 10).setup(0, TestPeers.slot(0), TestPeers.SAME);
    PeerSetup open =
        new PeerSetup(
            0,
            HostAndPort.fromParts("example.org", 7000),
            ImmutableSortedMap.copyOf(setup.neighbours()),
            Optional.empty(),
            10,
            new Float32(),
            TestPeers.SAME);
    assertThrows(UserException.class, () -> PeerNode.open(open));
  }

  @Test
  void aNodeWaitsWhileItsNeighbourWaitsForOthersAndThenBeginsWithIt() throws IOException {
    TestPeers peers = new TestPeers(2, 10);
    try (PeerNode zero = peers.open(0);
        PeerNode one = peers.open(1)) {
      zero.awaitAll(1, TestPeers.LONG, false, () -> false);
      BooleanSupplier over = soon();
      zero.awaitAll(5, TestPeers.LONG, false, over);
      assertTrue(over.getAsBoolean(), "it began before its neighbour");
      one.awaitAll(5, Duration.ZERO, true, () -> false);
      zero.awaitAll(5, Duration.ofDays(1), false, () -> false);
    }
  }

  @Test
  void aNeighbourThatCameAndLeftIsNotAwaitedForEver() throws IOException {
    TestPeers peers = new TestPeers(3, 10);
    try (PeerNode zero = peers.open(0)) {
      try (PeerNode one = peers.open(1)) {
        TestPeers.until(one, () -> one.isThere(0) && zero.isThere(1));
      }
      TestPeers.until(zero, () -> !zero.isThere(1));
      zero.awaitAll(1, Duration.ZERO, false, () -> false);
    }
  }
}
