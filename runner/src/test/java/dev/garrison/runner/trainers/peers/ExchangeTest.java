package dev.garrison.runner.trainers.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.gossip.DualMethod;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.graphs.DoubleRing;
import dev.garrison.aggregators.gossip.rules.AdmmIsvr;
import dev.garrison.aggregators.gossip.rules.Gossip;
import dev.garrison.aggregators.gossip.rules.PdmmIsvr;
import dev.garrison.aggregators.gossip.rules.StaleGossip;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.gossip.NeighboursNoise;
import dev.garrison.core.Seed;
import dev.garrison.runner.config.Paces;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nodes whose losses are ½ a (x − c)², of different a and c, beside a plain simulation in double
 * precision.
 */
class ExchangeTest {
  private static final int NODES = 8;
  private static final int STEPS = 8;
  private static final float RATE = 0.05f;
  private static final double[] CURVATURE = {1, 2, 0.5, 3, 1, 1.5, 0.8, 2};
  private static final double[] CENTRE = {4, -1, 0, 2, 8, -5, 1, 3};
  private static final PeerGraph GRAPH = new DoubleRing().connect(NODES, new Seed(1));
  private static final Network NETWORK =
      new Network(
          GRAPH,
          new EdgeWeights(GRAPH, EdgeWeights.Kind.METROPOLIS, false),
          ImmutableSortedSet.of(),
          ImmutableSortedSet.of(),
          OptionalInt.empty(),
          new int[NODES]);

  /** Where the sum of all losses is least. */
  private static double optimum() {
    double sum = 0;
    for (int i = 0; i < NODES; i++) {
      sum += CURVATURE[i] * CENTRE[i];
    }
    return sum / Arrays.stream(CURVATURE).sum();
  }

  private static float[] run(Exchange exchange, int rounds) {
    return run(exchange, rounds, UnaryOperator.identity());
  }

  /**
   * @param last what arrives of the last node's model
   */
  private static float[] run(Exchange exchange, int rounds, UnaryOperator<float[]> last) {
    float[][] models = new float[NODES][1];
    for (int round = 0; round < rounds; round++) {
      for (int node = 0; node < NODES; node++) {
        for (int k = 0; k < STEPS; k++) {
          float gradient = (float) (CURVATURE[node] * (models[node][0] - CENTRE[node]));
          exchange.descend(node, models[node], new float[] {gradient}, RATE);
        }
      }
      float[][] sent = models.clone();
      sent[NODES - 1] = last.apply(sent[NODES - 1]);
      exchange.exchange(round, models, sent, Optional.empty());
    }
    float[] all = new float[NODES];
    for (int node = 0; node < NODES; node++) {
      all[node] = models[node][0];
    }
    return all;
  }

  /** The published algorithm, written down as it stands: A is 1 for i > j and −1 otherwise. */
  private static double[] simulated(DualMethod method, int rounds) {
    double[] w = new double[NODES];
    double[][] z = new double[NODES][NODES];
    for (int round = 0; round < rounds; round++) {
      double[][] y = new double[NODES][NODES];
      for (int i = 0; i < NODES; i++) {
        int degree = GRAPH.degree(i);
        double a = method.pull(degree, STEPS);
        for (int k = 0; k < STEPS; k++) {
          double pull = 0;
          for (int j : GRAPH.neighbours().get(i).asList()) {
            pull += (i > j ? 1 : -1) * z[i][j];
          }
          double gradient = CURVATURE[i] * (w[i] - CENTRE[i]);
          w[i] = (1 - a * degree) * (w[i] - RATE * gradient) + a * pull;
        }
        for (int j : GRAPH.neighbours().get(i).asList()) {
          y[i][j] = z[i][j] - 2 * (i > j ? 1 : -1) * w[i];
        }
      }
      for (int i = 0; i < NODES; i++) {
        for (int j : GRAPH.neighbours().get(i).asList()) {
          z[i][j] = method.kept() * z[i][j] + (1 - method.kept()) * y[j][i];
        }
      }
    }
    return w;
  }

  static Stream<DualMethod> methods() {
    return Stream.of(
        new PdmmIsvr(OptionalDouble.empty()),
        new AdmmIsvr(OptionalDouble.empty()),
        new PdmmIsvr(OptionalDouble.of(0.5)),
        new AdmmIsvr(OptionalDouble.of(2)));
  }

  @ParameterizedTest
  @MethodSource("methods")
  void doesWhatThePublishedAlgorithmSays(DualMethod method) {
    float[] models = run(new DualExchange(NETWORK, method, STEPS, 1), 50);
    double[] expected = simulated(method, 50);
    for (int node = 0; node < NODES; node++) {
      assertEquals(expected[node], models[node], 1e-4, "node " + node);
    }
  }

  @ParameterizedTest
  @MethodSource("methods")
  @Tag("gate")
  void findsTheMinimumOfTheSum(DualMethod method) {
    for (float model : run(new DualExchange(NETWORK, method, STEPS, 1), 4000)) {
      assertEquals(optimum(), model, 1e-3);
    }
  }

  /**
   * Pairs that exchange at steps of their own, some of them twice without a local step in between,
   * against the published algorithm with its own y for each edge.
   */
  @Test
  void pairsExchangeAtTheirOwnTimes() {
    DualMethod method = new PdmmIsvr(OptionalDouble.empty());
    DualExchange exchange = new DualExchange(NETWORK, method, STEPS, 1);
    Paces paces = Paces.read("3=5,6=2", NODES);
    Meetings meetings = Meetings.drawn(GRAPH, 2, new Seed(5));
    float[][] models = new float[NODES][1];
    double[] w = new double[NODES];
    double[][] z = new double[NODES][NODES];
    double[][] y = new double[NODES][NODES];
    for (int time = 0; time < 200; time++) {
      List<Integer> stepping = new ArrayList<>();
      for (int i = 0; i < NODES; i++) {
        if (paces.steps(i, time + 1) > paces.steps(i, time)) {
          stepping.add(i);
          float gradient = (float) (CURVATURE[i] * (models[i][0] - CENTRE[i]));
          exchange.descend(i, models[i], new float[] {gradient}, RATE);
          simulateStep(method, i, w, z, y);
        }
      }
      for (int i : stepping) {
        int now = time;
        meetings.after(
            i,
            paces.steps(i, time + 1) - 1,
            j -> {
              exchange.meet(now, i, j, models, models, Optional.empty());
              z[i][j] = y[j][i];
              z[j][i] = y[i][j];
            });
      }
    }
    for (int node = 0; node < NODES; node++) {
      assertEquals(w[node], models[node][0], 1e-4, "node " + node);
    }
  }

  private static void simulateStep(
      DualMethod method, int i, double[] w, double[][] z, double[][] y) {
    double a = method.pull(GRAPH.degree(i), STEPS);
    double pull = 0;
    for (int j : GRAPH.neighbours().get(i).asList()) {
      pull += (i > j ? 1 : -1) * z[i][j];
    }
    double gradient = CURVATURE[i] * (w[i] - CENTRE[i]);
    w[i] = (1 - a * GRAPH.degree(i)) * (w[i] - RATE * gradient) + a * pull;
    for (int j : GRAPH.neighbours().get(i).asList()) {
      y[i][j] = z[i][j] - 2 * (i > j ? 1 : -1) * w[i];
    }
  }

  /** Two that exchange alone average, by the weight of their edge. */
  @Test
  void twoAverage() {
    ModelExchange exchange = new ModelExchange(NETWORK, new Gossip());
    float[][] models = new float[NODES][1];
    models[1][0] = 10;
    exchange.meet(0, 1, 2, models, models.clone(), Optional.empty());
    assertEquals(8, models[1][0], 1e-6);
    assertEquals(2, models[2][0], 1e-6);
    assertEquals(0, models[0][0]);
  }

  /** Averaging finds the mean of where local steps lead, which is another place. */
  @Test
  void gossipIsBiased() {
    float[] models = run(new ModelExchange(NETWORK, new Gossip()), 4000);
    double mean = 0;
    for (float model : models) {
      mean += model / NODES;
    }
    assertTrue(Math.abs(mean - optimum()) > 0.05, mean + ", optimum " + optimum());
  }

  @Test
  void goesOnFromItsState() {
    DualMethod method = new PdmmIsvr(OptionalDouble.empty());
    DualExchange exchange = new DualExchange(NETWORK, method, STEPS, 1);
    run(exchange, 3);
    DualExchange resumed = new DualExchange(NETWORK, method, STEPS, 1);
    resumed.restore(exchange.state());
    assertArrayEquals(run(exchange, 5), run(resumed, 5));
  }

  @Test
  void staleCopiesAreMixedInAfterEveryLocalStep() {
    double[] w = new double[NODES];
    for (int round = 0; round < 50; round++) {
      double[] copies = w.clone();
      for (int i = 0; i < NODES; i++) {
        double sum = GRAPH.neighbours().get(i).stream().mapToDouble(j -> copies[j]).sum();
        for (int k = 0; k < STEPS; k++) {
          w[i] -= RATE * CURVATURE[i] * (w[i] - CENTRE[i]);
          w[i] = round == 0 ? w[i] : (w[i] + sum) / 5;
        }
      }
    }
    float[] models = run(new CopyExchange(NETWORK, new StaleGossip(), 1), 50);
    for (int node = 0; node < NODES; node++) {
      // 400 steps in single precision
      assertEquals(w[node], models[node], 1e-4);
    }
  }

  @Test
  void eachLiarDrawsItsOwnNoise() {
    Network network =
        new Network(
            GRAPH,
            NETWORK.weights(),
            ImmutableSortedSet.of(1, 2),
            ImmutableSortedSet.of(),
            OptionalInt.empty(),
            new int[NODES]);
    Liars.Lies lies =
        new Liars(new NeighboursNoise(1, new Seed(1)), AttackWindow.ALWAYS, network, NoteSink.NONE)
            .sayToAll(0, new float[NODES][1], victim -> (lie, out) -> {});
    assertEquals(
        3,
        Stream.of(lies.of(0, 1), lies.of(0, 2), lies.of(3, 1))
            .map(lie -> lie[0])
            .distinct()
            .count());
  }

  /** Without the last node, Σ a·c is 9.3 and Σ a is 9.8. The tolerance is that of the whole sum. */
  @ParameterizedTest
  @MethodSource("methods")
  @Tag("gate")
  void theOthersFindTheirMinimumWhileANodeIsGoneAndTheCommonOneWhenItIsBack(DualMethod method) {
    Exchange exchange = new DualExchange(NETWORK, method, STEPS, 1);
    for (float[] unusable : new float[][] {null, {Float.NaN}}) {
      assertEquals(9.3 / 9.8, run(exchange, 4000, model -> unusable)[0], 1e-3);
      assertEquals(optimum(), run(exchange, 4000)[0], 1e-3);
    }
  }

  static Stream<Supplier<Exchange>> withMemory() {
    return Stream.of(
        () -> new DualExchange(NETWORK, new PdmmIsvr(OptionalDouble.empty()), STEPS, 1),
        () -> new CopyExchange(NETWORK, new StaleGossip(), 1));
  }

  @ParameterizedTest
  @MethodSource("withMemory")
  void aNodeWhoseNeighboursAreGoneIsNotPulledAlsoAfterAResume(Supplier<Exchange> fresh) {
    Exchange exchange = fresh.get();
    run(exchange, 3);
    int[] neighbours = GRAPH.neighbours().get(0).toArray();
    for (int missed = 1; missed <= Absences.LIMIT; missed++) {
      Exchange resumed = fresh.get();
      resumed.restore(exchange.state());
      exchange = resumed;
      if (missed % 2 == 0) {
        Arrays.stream(neighbours).forEach(id -> resumed.miss(0, id));
      } else {
        resumed.hear(missed, 0, neighbours, new float[NODES][], new float[NODES][1]);
      }
      float[] model = {100};
      resumed.descend(0, model, new float[1], RATE);
      assertEquals(missed == Absences.LIMIT, model[0] == 100, missed + " missed");
    }
  }
}
