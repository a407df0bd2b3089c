package dev.garrison.runner.trainers.peers;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.runner.trainers.local.LocalTraining;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The rounds of one node whose neighbours are in other processes: all exchange at the end of each.
 * The same bits as in one process, unless somebody is late or gone. One thread.
 */
final class NodeRounds implements Course {
  /**
   * Most exchanges that a node makes up for after a skip. On a ring, each cuts its lag to a third.
   */
  private static final int SETTLING = 16;

  /** How many times as long a neighbour may take to start. */
  static final int STARTING = 6;

  /** Makes the local steps of a round. */
  @FunctionalInterface
  interface Work {
    ImmutableSortedMap<Integer, LocalTraining.Done> steps(
        long round, float[][] models, LocalTraining.Step step);
  }

  private final Work work;
  private final Exchange exchange;
  private final int length;
  private final int node;
  private final int[] ids;
  private final PeerTalk talk;
  private final Duration patience;
  private final Ticker clock;
  private final RoundBarrier barrier;
  private final Ear[] ears;

  /** How often each neighbour had connected when it was told the latest; 0 if it was not. */
  private final long[] told;

  private float[][] heard = {};
  private boolean alone;

  /**
   * @param length local steps in a round
   * @param node the one in this process
   * @param talk closed with this
   * @param patience longest wait for a neighbour
   * @param stop ends all waiting
   */
  NodeRounds(
      Work work,
      Exchange exchange,
      int length,
      int node,
      PeerTalk talk,
      Duration patience,
      BooleanSupplier stop,
      Ticker clock) {
    this.work = work;
    this.exchange = exchange;
    this.length = length;
    this.node = node;
    this.ids = talk.ids();
    this.talk = talk;
    this.patience = patience;
    this.clock = clock;
    this.told = new long[ids.length];
    this.ears =
        Arrays.stream(ids).mapToObj(id -> new Ear(talk.neighbours(), id)).toArray(Ear[]::new);
    this.barrier = new RoundBarrier(talk, ears, patience, stop, clock);
  }

  @Override
  public void awaitReady(boolean resumed, Optional<Duration> limit, BooleanSupplier stopped) {
    talk.neighbours().awaitAll(1, patience.multipliedBy(STARTING), resumed, limit, stopped);
  }

  @Override
  public long rejoin(long round, Rejoining rule, float[][] models) {
    // A neighbour that still waits for this node cannot be beyond the round, so nothing is lost
    Arrays.stream(ears).forEach(Ear::drain);
    long next = rule.round(round, Arrays.stream(ears).mapToLong(Ear::reached));
    if (next > round) {
      settle(next, Math.min(next - round, SETTLING), models);
    }
    return next;
  }

  /**
   * Moves the model to the neighbours' by rounds without gradients, so that it does not set them
   * back. The run's own algorithm does it, and so keeps liars out as in any round.
   */
  private void settle(long round, long times, float[][] models) {
    float[][] said = new float[models.length][];
    for (int k = 0; k < ids.length; k++) {
      said[ids[k]] = ears[k].recent(round);
    }
    float[] none = new float[models[node].length];
    for (long time = 0; time < times; time++) {
      exchange.hear(round, node, ids, said, models);
      for (int k = 0; k < length; k++) {
        exchange.descend(node, models[node], none, 0);
      }
    }
  }

  @Override
  public Round round(long round, float[][] models, LocalTraining.Step step) {
    ImmutableSortedMap<Integer, LocalTraining.Done> done = work.steps(round, models, step);
    LocalTraining.Done own = done.get(node);
    long start = clock.read();
    exchange.forgetAbsent(node, models[node]);
    long sending = clock.read();
    tell(round, own, models[node]);
    barrier.await(round, !alone && !own.malformed(), () -> repeat(round, own, models[node]));
    long waiting = clock.read() - sending;
    alone = ears.length > 0 && Arrays.stream(ears).noneMatch(ear -> ear.hasNews(round));
    heard = new float[models.length][];
    for (int k = 0; k < ids.length; k++) {
      heard[ids[k]] = ears[k].take(round, alone);
    }
    exchange.hear(round, node, ids, heard, models);
    return new Round(
        done,
        Arrays.stream(ids)
            .filter(id -> heard[id] == null)
            .boxed()
            .collect(ImmutableList.toImmutableList()),
        talk.malformed(),
        clock.read() - start - waiting,
        waiting);
  }

  /** Sends one copy of the message to all whose lines took the previous one. */
  private void tell(long round, LocalTraining.Done done, float[] model) {
    for (int k = 0; k < ids.length; k++) {
      boolean open = told[k] > 0 && talk.neighbours().isThere(ids[k]);
      told[k] = open ? talk.neighbours().connections(ids[k]) : 0;
    }
    int[] to = IntStream.range(0, ids.length).filter(k -> told[k] > 0).map(k -> ids[k]).toArray();
    if (!talk.say(round, false, done, model, to)) {
      Arrays.fill(told, 0);
    }
  }

  /** Sends it to those who may lack it: they have connected anew, or their line was full. */
  private void repeat(long round, LocalTraining.Done done, float[] model) {
    for (int k = 0; k < ids.length; k++) {
      long now = talk.neighbours().connections(ids[k]);
      if (now > told[k]
          && talk.neighbours().isThere(ids[k])
          && talk.say(round, false, done, model, ids[k])) {
        told[k] = now;
      }
    }
  }

  @Override
  public boolean isAlone() {
    return alone;
  }

  @Override
  public Map<String, Float> summary(float[][] models) {
    return exchange.saysTheSameToAll()
        ? Consensus.summary(
            "distance-to-neighbours",
            Arrays.stream(heard)
                .filter(Objects::nonNull)
                .mapToDouble(said -> Math.sqrt(Vectors.squaredDistance(said, models[node]))))
        : Map.of();
  }

  @Override
  public TrafficCounts traffic() {
    return talk.neighbours().traffic();
  }

  @Override
  public void close() {
    Arrays.stream(ears).forEach(Ear::close);
    talk.neighbours().close();
  }
}
