package dev.garrison.attacks.gossip;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.rules.Gossip;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.attacks.PeerView;
import dev.garrison.core.Seed;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NeighbourhoodAttacksTest {
  /** Node 0 knows 1, 2, 3 and 4, and 4 lies; of a weight of 1/5 each. */
  private static final PeerGraph STAR =
      PeerGraph.of(
          5, List.of(new int[] {0, 1}, new int[] {0, 2}, new int[] {0, 3}, new int[] {0, 4}));

  private static final EdgeWeights WEIGHTS = new EdgeWeights(STAR, EdgeWeights.Kind.UNIFORM, false);
  private static final float[][] MODELS = {{0}, {1}, {2}, {4}, null};

  private static void mix(float[] message, float[] next) {
    double[] weights = {.2, .2, .2, .2};
    float[][] seen = {MODELS[1], MODELS[2], MODELS[3], message};
    new Gossip()
        .mix(new Neighbourhood(0, 0, MODELS[0], new int[] {1, 2, 3, 4}, seen, weights, 1), next);
  }

  private static PeerView view() {
    return new PeerView(
        0, 0, MODELS, STAR, WEIGHTS, ImmutableSortedSet.of(4), NeighbourhoodAttacksTest::mix);
  }

  /**
   * On a path of four with models 1, 2, 4 and 9, the direction of the first is −3.767767, and of
   * the second −1.560660.
   */
  @Test
  void spectralDrivesAlongTheNarrowestPlace() {
    PeerGraph path =
        PeerGraph.of(
            5,
            List.of(
                new int[] {0, 1},
                new int[] {1, 2},
                new int[] {2, 3},
                new int[] {0, 4},
                new int[] {1, 4}));
    float[][] models = {{1}, {2}, {4}, {9}, null};
    double[] ways = new double[2];
    for (int victim = 0; victim < 2; victim++) {
      // A rule that is taken as far as 1 and no farther
      float own = models[victim][0];
      PeerView view =
          new PeerView(
              0,
              victim,
              models,
              path,
              new EdgeWeights(path, EdgeWeights.Kind.UNIFORM, false),
              ImmutableSortedSet.of(4),
              (message, next) -> next[0] = message[0]);
      float[] message = new float[1];
      new Spectral().forge(view, message);
      ways[victim] = message[0] - own;
    }
    assertEquals(3.767767 / 1.560660, Math.abs(ways[0] / ways[1]), 0.2);
  }

  private static float message(NeighbourhoodAttack attack) {
    float[] message = new float[1];
    attack.forge(view(), message);
    return message[0];
  }

  @Test
  void dissensusTakesBackWhatHonestNeighboursGive() {
    assertEquals(-7, message(new Dissensus(1)), 1e-5);
    assertEquals(-10.5, message(new Dissensus(1.5)), 1e-5);
    float[] next = new float[1];
    mix(new float[] {message(new Dissensus(1))}, next);
    assertArrayEquals(new float[] {0}, next, 1e-6f);
    mix(new float[] {message(new Dissensus(1.5))}, next);
    assertArrayEquals(new float[] {-.7f}, next, 1e-6f);
  }

  @Test
  void duplicateCopiesAnotherHonestNeighbourFromRoundToRound() {
    Set<Float> sent = new HashSet<>();
    float[] message = new float[1];
    for (long round = 0; round < 30; round++) {
      new Duplicate(new Seed(1))
          .forge(
              new PeerView(
                  round,
                  0,
                  MODELS,
                  STAR,
                  WEIGHTS,
                  ImmutableSortedSet.of(4),
                  NeighbourhoodAttacksTest::mix),
              message);
      sent.add(message[0]);
    }
    assertEquals(Set.of(1f, 2f, 4f), sent);
  }

  /** The neighbours 1, 2 and 4 have mean and variance 7/3; z = Φ⁻¹(3/4). */
  @Test
  void theVictimIsNotAmongItsNeighbours() {
    assertEquals(7 / 3.0 + 0.674490 * Math.sqrt(7 / 3.0), message(new NeighboursLittle()), 1e-5);
    assertEquals(7 / 3f, message(new NeighboursNoise(0, new Seed(1))));
    assertNotEquals(7 / 3f, message(new NeighboursNoise(1, new Seed(1))));
  }

  @Test
  void echoSendsTheVictimItsOwnModel() {
    float[] message = {9};
    new Echo().forge(view(), message);
    assertArrayEquals(MODELS[0], message);
  }

  /** Gossip follows as far as the search goes: farther than any honest neighbour is. */
  @Test
  void searchesGoFarWhereNothingStopsThem() {
    for (NeighbourhoodAttack attack : List.of(new SparseLittle(), new SparseEmpire())) {
      assertTrue(Math.abs(message(attack)) > 4, attack.getClass() + ": " + message(attack));
    }
  }
}
