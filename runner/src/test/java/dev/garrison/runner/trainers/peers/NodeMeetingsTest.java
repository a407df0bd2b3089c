package dev.garrison.runner.trainers.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.graphs.Ring;
import dev.garrison.aggregators.gossip.rules.PdmmIsvr;
import dev.garrison.cluster.LogicalWorkers;
import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.runner.config.Paces;
import dev.garrison.runner.trainers.local.LocalTraining;
import dev.garrison.runner.training.Kinds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 0 of a ring asks node 1 after every step. The test plays the network. */
@Timeout(600)
class NodeMeetingsTest {
  private static final int NODES = 5;
  private static final Seed SEED = new Seed(1);
  private static final PeerGraph GRAPH = new Ring().connect(NODES, SEED);

  private final PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
  private final Experiment experiment =
      Experiment.create(registry, PluginSpec.parse("digits,model:logistic"), SEED);
  private final Replica replica =
      new Replica(experiment.model(), experiment.train().shape(), ReplicaOptions.defaults());
  private final float[][] models = new float[NODES][replica.dimension()];
  private final LocalTraining training =
      new LocalTraining(
          LogicalWorkers.build(
              registry,
              experiment,
              new WorkerSettings(
                  NODES, ImmutableSet.of(), ImmutableSet.of(), Optional.empty(), 0, SEED),
              replica.dimension(),
              id -> id == 0),
          experiment,
          replica,
          1,
          OptionalInt.empty());
  private final Exchange exchange =
      new DualExchange(
          new Network(
              GRAPH,
              new EdgeWeights(GRAPH, EdgeWeights.Kind.METROPOLIS, false),
              ImmutableSortedSet.of(),
              ImmutableSortedSet.of(),
              OptionalInt.empty(),
              new int[NODES]),
          new PdmmIsvr(OptionalDouble.empty()),
          2,
          replica.dimension());
  private final Played network = new Played();
  private final NodeMeetings node =
      new NodeMeetings(
          training,
          exchange,
          Paces.read("", NODES),
          (own, step, meet) -> meet.accept(1),
          1,
          0,
          new PeerTalk(network, exchange, 0, GRAPH.neighbours().get(0), SEED),
          Duration.ofHours(1));

  @AfterEach
  void close() {
    node.close();
    training.close();
    replica.close();
    registry.close();
  }

  private List<Integer> missingIn(long round) {
    return node.round(
            round, models, (id, model, gradient) -> exchange.descend(id, model, gradient, 0.1f))
        .missing();
  }

  private int missesOfTheEdge() {
    return exchange.save().value("missed0", int[].class)[1];
  }

  @Test
  void waitsForTheWholeGraph() {
    node.awaitReady(false, Optional.empty(), () -> false);
    assertEquals(NODES, network.radius);
  }

  @Test
  void missesANeighbourAsSoonAsItsConnectionEnds() {
    assertEquals(List.of(), missingIn(0));
    assertEquals(List.of(), missingIn(1));
    assertEquals(1, network.questions);
    network.there = false;
    assertEquals(List.of(1), missingIn(2));
    assertEquals(1, missesOfTheEdge());
  }

  @Test
  void keepsTheEdgeUntilItHasComeAsFarAsTheNeighbourThatLeft() {
    network.next = Optional.of(new Said(3, false, new float[replica.dimension()]));
    network.there = false;
    for (int round = 0; round <= 3; round++) {
      missingIn(round);
    }
    assertEquals(0, missesOfTheEdge());
    missingIn(4);
    assertEquals(1, missesOfTheEdge());
  }

  @ParameterizedTest
  @CsvSource({"true, 500, 500", "true, 0, 1", "false, 500, 1"})
  void onlyAReturningNodeSkipsAndOnlyToARoundOfTwoNeighbours(
      boolean resumed, long second, long expected) {
    network.next = Optional.of(new Said(900, false, new float[replica.dimension()]));
    network.other = Optional.of(new Said(second, false, new float[replica.dimension()]));
    node.awaitReady(resumed, Optional.empty(), () -> false);
    missingIn(0);
    assertEquals(expected, node.rejoin(1, new Rejoining(0, 1000), models));
    assertFalse(node.isAlone());
    network.there = false;
    assertTrue(node.isAlone());
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Said(long step, boolean asks, float[] values) implements Neighbours.Message {
    @Override
    public void close() {}
  }

  private static final class Played implements Neighbours {
    boolean there = true;
    int radius;
    int questions;
    Optional<Message> next = Optional.empty();
    Optional<Message> other = Optional.empty();

    @Override
    public void awaitAll(int radius, Duration patience, boolean alone, BooleanSupplier stop) {
      this.radius = radius;
    }

    @Override
    public boolean isThere(int neighbour) {
      return there;
    }

    @Override
    public int say(long step, boolean asks, float[] values, int... neighbours) {
      questions += asks ? 1 : 0;
      return neighbours.length;
    }

    @Override
    public Optional<Message> hear(int neighbour) {
      if (neighbour != 1) {
        return other;
      }
      Optional<Message> heard = next;
      next = Optional.empty();
      return heard;
    }

    @Override
    public boolean awaitNews(Duration patience) {
      return false;
    }

    @Override
    public long malformed(int neighbour) {
      return 0;
    }

    @Override
    public long connections(int neighbour) {
      return 1;
    }

    @Override
    public boolean isDone(int neighbour) {
      return false;
    }

    @Override
    public void sayGarbage(byte[] bytes, int... neighbours) {
      throw new AssertionError("the node is honest");
    }

    @Override
    public TrafficCounts traffic() {
      throw new AssertionError("no test asks for it");
    }

    @Override
    public void close() {}
  }
}
