package dev.garrison.runner.trainers.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.core.Stateful;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes 0 to 3 are honest, and node 4 lies to all of them. Nodes 0, 1 and 2 form a triangle. */
class LiarsTest {
  private static final PeerGraph GRAPH =
      PeerGraph.of(
          5, List.of(new int[][] {{0, 1}, {0, 2}, {1, 2}, {2, 3}, {0, 4}, {1, 4}, {2, 4}, {3, 4}}));
  private static final Network NETWORK =
      new Network(
          GRAPH,
          new EdgeWeights(GRAPH, EdgeWeights.Kind.METROPOLIS, false),
          ImmutableSortedSet.of(4),
          ImmutableSet.of(),
          OptionalInt.empty(),
          new int[5]);

  private final float[][] models = {{1}, {2}, {4}, {8}, null};

  /** Sends the sum of the honest rows. */
  private static class Sum implements ColludingAttack {
    int calls;

    @Override
    public void forge(AdversaryView view, float[][] forged) {
      calls++;
      forged[0][0] = (float) Arrays.stream(view.honest().rows()).mapToDouble(row -> row[0]).sum();
    }
  }

  private static final class SumWithMemory extends Sum implements Stateful {
    @Override
    public Map<String, float[]> state() {
      return Map.of();
    }

    @Override
    public void restore(Map<String, float[]> state) {}
  }

  private double[] lies(Liars liars, long round) {
    Liars.Lies lies = liars.sayToAll(round, models, victim -> (message, out) -> {});
    return IntStream.range(0, 4).mapToDouble(victim -> lies.of(victim, 4)[0]).toArray();
  }

  @Test
  void aLieIsForgedOnceInARoundForVictimsThatSeeTheSameNodes() {
    Sum attack = new Sum();
    Liars liars = new Liars(attack, AttackWindow.ALWAYS, NETWORK, NoteSink.NONE);
    assertArrayEquals(new double[] {7, 7, 15, 12}, lies(liars, 0));
    assertEquals(3, attack.calls);
    models[0][0] = 17;
    assertArrayEquals(new double[] {23, 23, 31, 12}, lies(liars, 1));
  }

  /** So its distance from each of them is measured in one pass, and it takes room once. */
  @Test
  void suchVictimsGetTheSameArray() {
    Liars.Lies lies =
        new Liars(new Sum(), AttackWindow.ALWAYS, NETWORK, NoteSink.NONE)
            .sayToAll(0, models, victim -> (message, out) -> {});
    assertSame(lies.of(0, 4), lies.of(1, 4));
  }

  @Test
  void anAttackWithMemoryIsAskedForEveryVictim() {
    Sum attack = new SumWithMemory();
    assertArrayEquals(
        new double[] {7, 7, 15, 12},
        lies(new Liars(attack, AttackWindow.ALWAYS, NETWORK, NoteSink.NONE), 0));
    assertEquals(4, attack.calls);
  }

  @Test
  void onlyLiesAreRushed() {
    Neighbourhood seen =
        new Hearing(NETWORK, 0, models).at(3, new int[] {2, 4}, models[3], id -> new float[1]);
    assertEquals(List.of(false, true), List.of(seen.isRushed(0), seen.isRushed(1)));
  }
}
