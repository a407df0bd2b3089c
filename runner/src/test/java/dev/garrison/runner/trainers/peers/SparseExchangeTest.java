package dev.garrison.runner.trainers.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.graphs.Complete;
import dev.garrison.aggregators.gossip.rules.Gossip;
import dev.garrison.aggregators.gossip.rules.PdmmIsvr;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.codec.RandK;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.cluster.codec.TopK;
import dev.garrison.core.Seed;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SparseExchangeTest {
  private static final Seed SEED = new Seed(2);

  private static Network network(int nodes) {
    PeerGraph graph = new Complete().connect(nodes, SEED);
    return new Network(
        graph,
        new EdgeWeights(graph, EdgeWeights.Kind.METROPOLIS, false),
        ImmutableSortedSet.of(),
        ImmutableSortedSet.of(),
        OptionalInt.empty(),
        new int[nodes]);
  }

  private static Exchange pair(SparseCodec codec) {
    return new SparseExchange(
        new ModelExchange(network(2), new Gossip()), network(2), codec, SEED, 4);
  }

  @Test
  void topKTellsWhatHasChangedMost() {
    Exchange exchange = pair(new TopK(0.25));
    float[][] models = {{8, 6, 0, 0}, {0, 0, 0, 2}};
    exchange.exchange(0, models, models.clone(), Optional.empty());
    assertArrayEquals(new float[][] {{8, 6, 0, 1}, {4, 0, 0, 2}}, models);
    exchange.meet(1, 0, 1, models, models.clone(), Optional.empty());
    assertArrayEquals(new float[][] {{6, 6, 0, 1}, {4, 3, 0, 2}}, models);
  }

  @Test
  void aRepeatedMessageIsTheSame() {
    Exchange exchange = pair(new TopK(0.25));
    float[] model = {8, 6, 0, 0};
    assertArrayEquals(
        exchange.say(3, 0, 1, model, new float[4]).clone(),
        exchange.say(3, 0, 1, model, new float[4]));
  }

  @Test
  void aLateMessageGoesToItsOwnCoordinates() {
    Exchange exchange = pair(new RandK(0.25));
    float[] model = {2, -4, 6, -8};
    float[][] models = {new float[4], model};
    for (int step = 0; step < 200; step++) {
      exchange.hear(
          step + 1,
          0,
          new int[] {1},
          new float[][] {null, exchange.say(step, 1, 0, model, new float[4])},
          models);
    }
    assertArrayEquals(model, models[0], 1e-5f, SEED::toString);
  }

  @ParameterizedTest
  @ValueSource(floats = {-1, 1e30f, Float.NaN, Float.POSITIVE_INFINITY})
  void aMessageWithoutSenseIsLeftOut(float hostile) {
    float[][] models = {{1, 2, 3, 4}, new float[4]};
    pair(new TopK(0.25))
        .hear(0, 0, new int[] {1}, new float[][] {null, {hostile, 9, hostile}}, models);
    assertArrayEquals(new float[] {1, 2, 3, 4}, models[0]);
  }

  static Stream<SparseCodec> codecs() {
    return Stream.of(new RandK(0.25), new TopK(0.25));
  }

  @ParameterizedTest
  @MethodSource("codecs")
  @Tag("gate")
  void dualsStillFindTheMinimumOfTheSum(SparseCodec codec) {
    Network network = network(3);
    Exchange exchange =
        new SparseExchange(
            new DualExchange(network, new PdmmIsvr(OptionalDouble.empty()), 4, 4),
            network,
            codec,
            SEED,
            4);
    float[][] centres = {{3, 0, 9, -1}, {0, 6, 1, -4}, {0, 0, -1, 2}};
    float[][] models = new float[3][4];
    for (int round = 0; round < 3000; round++) {
      for (int k = 0; k < 12; k++) {
        float[] gradient = models[k % 3].clone();
        Vectors.axpy(-1, centres[k % 3], gradient);
        exchange.descend(k % 3, models[k % 3], gradient, 0.05f);
      }
      exchange.exchange(round, models, models, Optional.empty());
    }
    for (float[] model : models) {
      assertArrayEquals(new float[] {1, 2, 3, -1}, model, 1e-3f, SEED::toString);
    }
  }
}
