package dev.garrison.runner.trainers.peers;

import static dev.garrison.runner.trainers.peers.VirtualRing.ROUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.trainers.peers.VirtualRing.Node;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages of peers, in virtual time. */
@Timeout(600)
class HealingTest {
  /** One point of accuracy: the most that an outage may cost. */
  private static final double POINT = 0.01;

  private static Consumer<Node> atNodeOne(Consumer<Node> fault) {
    return node -> {
      if (node.id == 1) {
        fault.accept(node);
      }
    };
  }

  private static VirtualRing disturbed(int size, String algorithm, String fault, int seconds) {
    Duration time = Duration.ofSeconds(seconds);
    VirtualRing ring = new VirtualRing(size, algorithm);
    return ring.train(
        atNodeOne(node -> {
          switch (fault) {
            case "kill" -> node.kill(time);
            case "pause" -> node.end.pause = time;
            default -> List.of(0, 2).forEach(other -> ring.lines.cut(1, other, time));
          }
        }));
  }

  private static void assertHealed(VirtualRing calm, VirtualRing ring, String what) {
    for (Node node : ring.nodes) {
      assertEquals(
          Collections.nCopies(100, List.of()),
          List.copyOf(node.missing.tailMap(ROUNDS - 100L).values()),
          what);
      assertEquals(calm.nodes.get(node.id).accuracy(), node.accuracy(), POINT, what);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gossip", "pdmm", "admm"})
  @Tag("gate")
  void aRingOfThreeEndsWithinAPointOfTheUndisturbedRun(String algorithm) {
    VirtualRing calm = new VirtualRing(3, algorithm).train(node -> {});
    assertEquals("", calm.nodes.get(0).tally.line());
    assertTrue(calm.nodes.get(0).accuracy() > 0.6, "a node alone gets a third right");
    for (String fault : List.of("kill", "pause", "partition")) {
      for (int seconds : new int[] {15, 70}) {
        String what = fault + " for " + seconds;
        VirtualRing ring = disturbed(3, algorithm, fault, seconds);
        assertHealed(calm, ring, what);
        assertEquals(0, ring.nodes.get(0).misses(2) + ring.nodes.get(2).misses(0), what);
        assertEquals(
            "exchanges: missed " + ring.nodes.get(0).misses(1) + " with node 1\n",
            ring.nodes.get(0).tally.line(),
            what);
        assertTrue(ring.nodes.get(1).tally.line().endsWith(" rounds to rejoin\n"), what);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gossip", "pdmm", "admm"})
  void anOldModelDoesNotJoltTheOthers(String algorithm) {
    VirtualRing ring = new VirtualRing(3, algorithm);
    ring.rate = 0.001f;
    ring.train(atNodeOne(node -> node.kill(Duration.ofSeconds(70))));
    long back = ring.nodes.get(1).missing.higherKey(VirtualRing.FAULT + 1L);
    float before = ring.nodes.get(0).weight.get(back - 1);
    // Ten rounds of learning move it by a few percent; mixing in the old model, by over a tenth
    for (float after : ring.nodes.get(0).weight.subMap(back, back + 10).values()) {
      assertEquals(1, after / before, 0.1);
    }
  }

  @Test
  void aQuickRestartCostsNoExchange() {
    assertEquals("", disturbed(3, "gossip", "kill", 8).nodes.get(0).tally.line());
  }

  @Test
  void nodesFarFromAnOutageMissNothing() {
    VirtualRing ring = disturbed(6, "gossip", "pause", 25);
    ring.nodes.subList(3, 6).forEach(node -> assertEquals("", node.tally.line()));
  }

  /** No node has two neighbours ahead, so the fast half waits for the slow one. */
  @Test
  void twoHalvesOfDifferentSpeedsMeetAgain() {
    VirtualRing ring = new VirtualRing(4, "gossip");
    ring.train(node -> {
      ring.lines.cut(node.id, 3 - node.id, Duration.ofSeconds(50));
      node.roundTime = node.roundTime.multipliedBy(node.id < 2 ? 1 : 3);
    });
    assertHealed(new VirtualRing(4, "gossip").train(node -> {}), ring, "halves");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 300, Long.MAX_VALUE})
  void aLiarDragsNobodyToItsRound(long claim) {
    VirtualRing ring =
        new VirtualRing(3, "gossip").train(atNodeOne(node -> node.end.label = round -> claim));
    for (int id : new int[] {0, 2}) {
      assertEquals(ROUNDS, ring.nodes.get(id).missing.size());
      assertEquals(0, ring.nodes.get(id).misses(2 - id));
    }
  }

  @Test
  void aNodeThatIsAlwaysLateCostsFewTimeouts() {
    VirtualRing ring =
        new VirtualRing(3, "gossip")
            .train(atNodeOne(node -> node.roundTime = Duration.ofSeconds(15)));
    Node healthy = ring.nodes.get(0);
    Duration lost = Duration.ofNanos(healthy.ended).minus(healthy.roundTime.multipliedBy(ROUNDS));
    assertTrue(lost.dividedBy(VirtualRing.PATIENCE) < 10, lost::toString);
  }

  @Test
  void aNodeThatReturnsAfterTheEndSaysThatItWasAlone() {
    assertEquals(
        "exchanges: ended alone, after 490 rounds without a neighbour; missed 490 with node 0, 490 with node 2\n",
        disturbed(3, "gossip", "kill", 1000).nodes.get(1).tally.line());
  }

  @ParameterizedTest
  @CsvSource({"0, 999, 80", "1, 999, 80", "2, 999, 70", "9, 999, 60", "1, 75, 75"})
  void aRoundNeedsMoreWitnessesThanThereAreLiars(int liars, long last, long expected) {
    assertEquals(expected, new Rejoining(liars, last).round(5, LongStream.of(70, 90, 60, 80)));
  }

  @Test
  void theWaitForANeighbourIsNotTheDefencesTime() {
    VirtualRing ring = new VirtualRing(3, "gossip");
    ring.train(atNodeOne(node -> node.end.spend(Duration.ofSeconds(5))));
    Node neighbour = ring.nodes.get(0);
    // Combining takes no virtual time
    assertEquals(0, neighbour.exchanging);
    assertTrue(neighbour.waiting >= Duration.ofSeconds(5).toNanos(), "" + neighbour.waiting);
  }
}
