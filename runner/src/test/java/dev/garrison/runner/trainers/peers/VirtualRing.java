package dev.garrison.runner.trainers.peers;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.graphs.Ring;
import dev.garrison.aggregators.gossip.rules.AdmmIsvr;
import dev.garrison.aggregators.gossip.rules.Gossip;
import dev.garrison.aggregators.gossip.rules.PdmmIsvr;
import dev.garrison.core.Seed;
import dev.garrison.runner.trainers.local.LocalTraining;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A ring that trains a softmax regression on {@link VirtualLines}. Each node has one class, a
 * Gaussian blob in the plane, so it learns nothing without the others.
 */
final class VirtualRing {
  static final int ROUNDS = 500;
  static final int FAULT = 30;
  static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int CHECKPOINT = 10;
  private static final int STEPS = 2;
  private static final int FEATURES = 3;
  private static final Seed SEED = new Seed(1);

  float rate = 0.1f;
  final VirtualLines lines;
  final List<Node> nodes;
  private final String algorithm;
  private final PeerGraph graph;

  VirtualRing(int size, String algorithm) {
    this.algorithm = algorithm;
    this.graph = new Ring().connect(size, SEED);
    this.lines = new VirtualLines(size);
    this.nodes = IntStream.range(0, size).mapToObj(Node::new).toList();
  }

  /** Trains; each node passes through {@code fault} once, before round {@link #FAULT}. */
  VirtualRing train(Consumer<Node> fault) {
    lines.run(id -> nodes.get(id).train(fault));
    return this;
  }

  private double[] example(int label, Random random) {
    double angle = 2 * Math.PI * label / graph.nodes();
    return new double[] {
      Math.cos(angle) + random.nextGaussian(), Math.sin(angle) + random.nextGaussian(), 1
    };
  }

  private double[] odds(float[] model, double[] x) {
    double[] odds = new double[graph.nodes()];
    for (int c = 0; c < model.length; c++) {
      odds[c / FEATURES] += model[c] * x[c % FEATURES];
    }
    Arrays.setAll(odds, label -> Math.exp(odds[label]));
    return odds;
  }

  final class Node {
    final int id;
    final VirtualLines.End end;

    /** The neighbours that were missing, by the rounds that the node has made. */
    final TreeMap<Long, List<Integer>> missing = new TreeMap<>();

    /** The first weight after each round. It grows while the model learns. */
    final TreeMap<Long, Float> weight = new TreeMap<>();

    Duration roundTime = Duration.ofMillis(250);
    ExchangeTally tally;
    long ended;
    long exchanging;
    long waiting;
    private final float[][] models = new float[graph.nodes()][FEATURES * graph.nodes()];
    private Exchange exchange;
    private NodeRounds course;
    private long round;
    private float[] savedModel;
    private Map<String, float[]> savedState;

    Node(int id) {
      this.id = id;
      this.end = lines.ends.get(id);
      start();
    }

    private void start() {
      Network network =
          new Network(
              graph,
              new EdgeWeights(graph, EdgeWeights.Kind.METROPOLIS, false),
              ImmutableSortedSet.of(),
              ImmutableSortedSet.of(),
              OptionalInt.of(id),
              new int[graph.nodes()]);
      OptionalDouble usual = OptionalDouble.empty();
      exchange =
          algorithm.equals("gossip")
              ? new ModelExchange(network, new Gossip())
              : new DualExchange(
                  network,
                  algorithm.equals("pdmm") ? new PdmmIsvr(usual) : new AdmmIsvr(usual),
                  STEPS,
                  models[id].length);
      PeerTalk talk = new PeerTalk(end, exchange, id, graph.neighbours().get(id), SEED);
      course = new NodeRounds(this::steps, exchange, STEPS, id, talk, PATIENCE, () -> false, lines);
      tally = new ExchangeTally();
    }

    /** Kills the node, and resumes it from its checkpoint after some time. */
    void kill(Duration time) {
      end.restart(time);
      start();
      models[id] = savedModel;
      exchange.restore(savedState);
      round = CHECKPOINT;
    }

    private void train(Consumer<Node> fault) {
      while (round < ROUNDS) {
        if (round == CHECKPOINT) {
          savedModel = models[id].clone();
          savedState = exchange.state();
        } else if (round == FAULT && missing.putIfAbsent(round, List.of()) == null) {
          fault.accept(this);
        }
        long next = course.rejoin(round, new Rejoining(0, ROUNDS - 1), models);
        Course.Round made =
            course.round(
                next, models, (node, model, slope) -> exchange.descend(node, model, slope, rate));
        exchanging += made.exchanging();
        waiting += made.waiting();
        missing.put(next, made.missing());
        weight.put(next, models[id][0]);
        tally.note(next - round, made.missing(), course.isAlone());
        round = next + 1;
      }
      ended = lines.read();
      course.close();
    }

    private ImmutableSortedMap<Integer, LocalTraining.Done> steps(
        long number, float[][] all, LocalTraining.Step step) {
      Random random = new Random(SEED.derive("round", number).derive("node", id).value());
      for (int k = 0; k < STEPS; k++) {
        double[] x = example(id, random);
        double[] odds = odds(all[id], x);
        double sum = Arrays.stream(odds).sum();
        float[] gradient = new float[all[id].length];
        for (int c = 0; c < gradient.length; c++) {
          int label = c / FEATURES;
          gradient[c] = (float) ((odds[label] / sum - (label == id ? 1 : 0)) * x[c % FEATURES]);
        }
        step.descend(id, all[id], gradient);
      }
      end.spend(roundTime);
      return ImmutableSortedMap.of(id, new LocalTraining.Done(STEPS, 0, true, false));
    }

    /** On examples of all classes. */
    double accuracy() {
      Random random = new Random(0);
      int examples = 1500;
      int right = 0;
      for (int k = 0; k < examples; k++) {
        int label = k % graph.nodes();
        double[] odds = odds(models[id], example(label, random));
        right += odds[label] == Arrays.stream(odds).max().orElseThrow() ? 1 : 0;
      }
      return (double) right / examples;
    }

    long misses(int neighbour) {
      return missing.values().stream().filter(some -> some.contains(neighbour)).count();
    }
  }
}
