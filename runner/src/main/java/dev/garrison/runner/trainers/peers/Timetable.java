package dev.garrison.runner.trainers.peers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.runner.config.Paces;
import dev.garrison.runner.trainers.local.LocalTraining;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A round in virtual time: which node makes a local step when, and when who exchanges. The same
 * bits whatever the machine's speed. One thread.
 */
final class Timetable implements Course {
  private final LocalTraining training;
  private final Exchange exchange;
  private final Optional<Liars> liars;
  private final Paces paces;
  private final Optional<Meetings> meetings;
  private final int length;
  private final Codec codec;
  private final Payload[] coded;
  private final PeerGraph graph;
  private long bytes;

  /**
   * @param liars what some nodes say; empty if all are honest
   * @param meetings who exchanges during a round; empty if all do so at its end
   * @param length units of time in a round, the local steps of the fastest nodes
   * @param graph who talks to whom
   * @param codec how their models travel
   */
  Timetable(
      LocalTraining training,
      Exchange exchange,
      Optional<Liars> liars,
      Paces paces,
      Optional<Meetings> meetings,
      int length,
      PeerGraph graph,
      Codec codec) {
    this.training = training;
    this.exchange = exchange;
    this.liars = liars;
    this.paces = paces;
    this.meetings = meetings;
    this.length = length;
    this.codec = codec;
    this.coded = new Payload[graph.nodes()];
    this.graph = graph;
  }

  @Override
  public Round round(long round, float[][] models, LocalTraining.Step step) {
    long from = round * length;
    if (meetings.isEmpty()) {
      ImmutableSortedMap<Integer, LocalTraining.Done> done =
          training.steps(paces, from, from + length, models, step);
      long start = System.nanoTime();
      float[][] sent = sent(models, done);
      for (int node = 0; node < sent.length; node++) {
        count(sent[node], graph.degree(node) * exchange.messages(round));
      }
      exchange.exchange(round, models, sent, liars);
      return round(done, System.nanoTime() - start);
    }
    TreeMap<Integer, LocalTraining.Done> all = new TreeMap<>();
    long exchanging = 0;
    for (long time = from; time < from + length; time++) {
      ImmutableSortedMap<Integer, LocalTraining.Done> now =
          training.steps(paces, time, time + 1, models, step);
      now.forEach((node, what) -> all.merge(node, what, LocalTraining.Done::then));
      long start = System.nanoTime();
      meet(time, models, sent(models, all), now);
      exchanging += System.nanoTime() - start;
    }
    return round(ImmutableSortedMap.copyOf(all), exchanging);
  }

  private void count(float[] message, int times) {
    bytes += message == null ? 0 : times * codec.vectorBytes(exchange.length(message.length));
  }

  /** The vectors that nodes with a model would send over a network. */
  @Override
  public TrafficCounts traffic() {
    return new TrafficCounts(bytes, bytes, 0);
  }

  private static Round round(
      ImmutableSortedMap<Integer, LocalTraining.Done> done, long exchanging) {
    return new Round(
        done,
        where(done, what -> !what.sends()),
        where(done, LocalTraining.Done::malformed),
        exchanging,
        0);
  }

  private static ImmutableList<Integer> where(
      ImmutableSortedMap<Integer, LocalTraining.Done> done, Predicate<LocalTraining.Done> which) {
    return ImmutableList.copyOf(Maps.filterValues(done, which::test).keySet());
  }

  private void meet(
      long time,
      float[][] models,
      float[][] sent,
      ImmutableSortedMap<Integer, LocalTraining.Done> now) {
    for (int node : now.keySet()) {
      meetings
          .orElseThrow()
          .after(
              node,
              paces.steps(node, time + 1) - 1,
              other -> {
                count(sent[node], 1);
                count(sent[other], 1);
                exchange.meet(time, node, other, models, sent, liars);
                refresh(sent, models, node, other);
              });
    }
  }

  /** A meeting may replace the models, and the next one is about the new ones. */
  private void refresh(float[][] sent, float[][] models, int... nodes) {
    for (int node : nodes) {
      sent[node] = sent[node] == null ? null : travelled(node, models[node]);
    }
  }

  /** The nodes' messages: their models, or null where a node says nothing. */
  private float[][] sent(float[][] models, Map<Integer, LocalTraining.Done> done) {
    float[][] sent = new float[models.length][];
    for (int node = 0; node < sent.length; node++) {
      boolean says = models[node] != null && (!done.containsKey(node) || done.get(node).sends());
      sent[node] = says ? travelled(node, models[node]) : null;
    }
    return sent;
  }

  /** A model as it arrives elsewhere. */
  private float[] travelled(int node, float[] model) {
    if (codec.isPlain()) {
      return model;
    }
    if (coded[node] == null) {
      coded[node] = codec.payload(model.length);
    }
    codec.code(model, coded[node]);
    return coded[node].toFloats();
  }
}
