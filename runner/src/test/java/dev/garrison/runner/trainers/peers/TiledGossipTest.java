package dev.garrison.runner.trainers.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.graphs.Star;
import dev.garrison.aggregators.gossip.rules.Gossip;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gossip in one pass, beside the same rule applied node by node. */
class TiledGossipTest {
  private static final int NODES = 7;
  private static final int D = 2 * ColumnBlocks.COLUMNS + 77;
  private static final PeerGraph GRAPH = new Star().connect(NODES, new Seed(1));

  private final float[][] models = rows(1);
  private final float[][] sent = rows(2);

  private static float[][] rows(long seed) {
    Random random = new Random(seed);
    float[][] rows = new float[NODES][D];
    for (float[] row : rows) {
      for (int k = 0; k < D; k++) {
        row[k] = (float) random.nextGaussian();
      }
    }
    return rows;
  }

  private void assertSameBits(boolean inOnePass, ImmutableSortedSet<Integer> attacked) {
    Network network =
        new Network(
            GRAPH,
            new EdgeWeights(GRAPH, EdgeWeights.Kind.UNIFORM, false),
            ImmutableSortedSet.of(),
            attacked,
            OptionalInt.empty(),
            new int[NODES]);
    float[][] expected = Arrays.stream(models).map(float[]::clone).toArray(float[][]::new);
    MixingRule oneByOne = (seen, out) -> new Gossip().mix(seen, out);
    new ModelExchange(network, oneByOne).exchange(0, expected, sent, Optional.empty());
    ModelExchange exchange = new ModelExchange(network, new Gossip());
    // An earlier round must leave no mean behind
    exchange.exchange(0, rows(3), rows(4), Optional.empty());

    exchange.exchange(1, models, sent, Optional.empty());

    assertArrayEquals(expected, models);
    assertEquals(inOnePass, exchange.mean().isPresent());
    float[] mean = new float[D];
    RowMeans.mean(expected, mean);
    exchange.mean().ifPresent(found -> assertArrayEquals(mean, found));
  }

  @Test
  void honestNodesMixInOnePass() {
    assertSameBits(true, ImmutableSortedSet.of());
  }

  @Test
  void anAttackedNodeIsNotInTheMean() {
    assertSameBits(false, ImmutableSortedSet.of(2));
  }

  @Test
  void aSilentNodeIsLeftOut() {
    sent[3] = null;
    assertSameBits(false, ImmutableSortedSet.of());
  }

  @ParameterizedTest
  @ValueSource(floats = {Float.NaN, Float.POSITIVE_INFINITY})
  void aMessageIsLeftOutWholeForItsLastValue(float value) {
    sent[3][D - 1] = value;
    assertSameBits(false, ImmutableSortedSet.of());
  }

  @Test
  void anOverflowIsComputedInDouble() {
    models[0][5] = -Float.MAX_VALUE;
    sent[1][5] = Float.MAX_VALUE;
    assertSameBits(false, ImmutableSortedSet.of());
  }
}
