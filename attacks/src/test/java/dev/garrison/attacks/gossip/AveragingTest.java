package dev.garrison.attacks.gossip;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.rules.CsPlus;
import dev.garrison.aggregators.gossip.rules.Gts;
import dev.garrison.aggregators.gossip.rules.SsClip;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.attacks.PeerView;
import dev.garrison.testing.QuickCases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Averaging among 26 honest nodes in two worlds, each of which has 8 neighbours in the other, and f
 * liars that everybody hears. No rule withstands 8, where they have as many edges as lead to the
 * other world; the paper on robust gossip has where each breaks, within one.
 */
@Tag("gate")
class AveragingTest {
  private static final int HONEST = 26;
  private static final int HALF = HONEST / 2;
  private static final int ACROSS = 8;
  private static final int DIMENSION = 5;
  private static final int ROUNDS = 100;

  /** Greatest eigenvalue of the honest graph's Laplacian. */
  private static final double GREATEST = 24.907042;

  private final SplittableRandom random = new SplittableRandom(20261222);

  private static PeerGraph graph(int liars) {
    List<int[]> edges = new ArrayList<>();
    for (int i = 0; i < HONEST; i++) {
      for (int j = i + 1; j < HONEST; j++) {
        if (i / HALF == j / HALF) {
          edges.add(new int[] {i, j});
        }
      }
      for (int t = 0; i < HALF && t < ACROSS; t++) {
        edges.add(new int[] {i, HALF + (i + t) % HALF});
      }
      for (int liar = HONEST; liar < HONEST + liars; liar++) {
        edges.add(new int[] {i, liar});
      }
    }
    return PeerGraph.of(HONEST + liars, edges);
  }

  /** Mean squared distance from the first mean, after all rounds and before. */
  private double ratio(MixingRule rule, NeighbourhoodAttack attack, int liars) {
    PeerGraph graph = graph(liars);
    int nodes = graph.nodes();
    double weight = 1.0 / (1 + HALF - 1 + ACROSS + liars);
    double pace = 1 / (weight * GREATEST);
    // As the liars see it: nodes go only a part of the way
    double[][] matrix = new double[nodes][nodes];
    for (int i = 0; i < nodes; i++) {
      for (int j : graph.neighbours().get(i).asList()) {
        matrix[i][j] = pace * weight;
      }
      matrix[i][i] = 1 - Arrays.stream(matrix[i]).sum();
    }
    EdgeWeights weights = new EdgeWeights(matrix);
    float[][] models = new float[nodes][];
    for (int i = 0; i < HONEST; i++) {
      models[i] = new float[DIMENSION];
      for (int k = 0; k < DIMENSION; k++) {
        models[i][k] = (float) (random.nextGaussian() / Math.sqrt(DIMENSION));
      }
      models[i][0] += i < HALF ? 5 : -5;
    }
    double[] mean = new double[DIMENSION];
    for (int i = 0; i < HONEST; i++) {
      for (int k = 0; k < DIMENSION; k++) {
        mean[k] += models[i][k] / HONEST;
      }
    }
    double before = error(models, mean);
    ImmutableSortedSet<Integer> lying =
        IntStream.range(HONEST, nodes)
            .boxed()
            .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare));
    for (int round = 0; round < ROUNDS; round++) {
      float[][] now = models;
      float[][] next = new float[nodes][];
      for (int i = 0; i < HONEST; i++) {
        int victim = i;
        long at = round;
        float[] message = new float[DIMENSION];
        attack.forge(
            new PeerView(
                round,
                victim,
                now,
                graph,
                weights,
                lying,
                (said, out) -> step(rule, graph, at, victim, now, said, weight, liars, pace, out)),
            message);
        next[i] = new float[DIMENSION];
        step(rule, graph, round, i, now, message, weight, liars, pace, next[i]);
      }
      models = next;
    }
    double after = error(models, mean);
    return Double.isFinite(after) ? after / before : Double.POSITIVE_INFINITY;
  }

  private static void step(
      MixingRule rule,
      PeerGraph graph,
      long round,
      int node,
      float[][] models,
      float[] lie,
      double weight,
      int liars,
      double pace,
      float[] out) {
    int[] ids = graph.neighbours().get(node).toArray();
    float[][] heard =
        Arrays.stream(ids).mapToObj(id -> id < HONEST ? models[id] : lie).toArray(float[][]::new);
    double[] weights = new double[ids.length];
    Arrays.fill(weights, weight);
    float[] own = models[node];
    rule.mix(new Neighbourhood(node, round, own, ids, heard, weights, liars), out);
    for (int k = 0; k < out.length; k++) {
      out[k] = (float) (own[k] + pace * (out[k] - own[k]));
    }
  }

  private static double error(float[][] models, double[] mean) {
    double sum = 0;
    for (int i = 0; i < HONEST; i++) {
      for (int k = 0; k < DIMENSION; k++) {
        sum += (models[i][k] - mean[k]) * (models[i][k] - mean[k]);
      }
    }
    return sum;
  }

  private static MixingRule rule(String name) {
    return switch (name) {
      case "cs-plus" -> new CsPlus();
      case "gts" -> new Gts();
      default -> new SsClip(OptionalDouble.empty());
    };
  }

  @ParameterizedTest
  @CsvSource({
    "cs-plus, 3, 0, 1e-4",
    "cs-plus, 5, 0.5, 1e9",
    "gts, 3, 0, 1e-3",
    "gts, 5, 1000, Infinity",
    "ss-clip, 4, 0, 0.1",
    "ss-clip, 8, 1, Infinity"
  })
  @QuickCases({1, 2})
  void breaksWhereItShould(String name, int liars, double least, double most) {
    double spectral = ratio(rule(name), new Spectral(), liars);
    assertTrue(spectral >= least && spectral <= most, name + liars + " " + spectral);
  }
}
