package dev.garrison.runner.trainers.peers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.runner.config.Paces;
import dev.garrison.runner.trainers.local.LocalTraining;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * The rounds of one node whose neighbours are in other processes: all exchange at the end of each.
 * The same bits as in one process, unless somebody is late or gone. One thread.
 */
final class NodeRounds implements Course {
  /** Least wait in the first round, in which a process still warms up. */
  private static final Duration WARMING = Duration.ofMinutes(1);

  /** Longest wait once the run is to stop. */
  private static final Duration LAST = Duration.ofSeconds(2);

  /** How many times as long a neighbour may take to start. */
  static final int STARTING = 6;

  private final LocalTraining training;
  private final Exchange exchange;
  private final Paces paces;
  private final int length;
  private final int node;
  private final int[] ids;
  private final PeerTalk talk;
  private final Duration patience;
  private final BooleanSupplier stop;
  private final Ear[] ears;

  /** How often each neighbour had connected when it was told the latest. */
  private final long[] told;

  private float[][] heard = {};
  private boolean warm;

  /**
   * @param length local steps in a round
   * @param node the one in this process
   * @param talk closed with this
   * @param patience longest wait for a neighbour
   * @param stop ends all waiting
   */
  NodeRounds(
      LocalTraining training,
      Exchange exchange,
      Paces paces,
      int length,
      int node,
      PeerTalk talk,
      Duration patience,
      BooleanSupplier stop) {
    this.training = training;
    this.exchange = exchange;
    this.paces = paces;
    this.length = length;
    this.node = node;
    this.ids = talk.ids();
    this.talk = talk;
    this.patience = patience;
    this.stop = stop;
    this.told = new long[ids.length];
    this.ears =
        Arrays.stream(ids).mapToObj(id -> new Ear(talk.neighbours(), id)).toArray(Ear[]::new);
  }

  @Override
  public void awaitReady(boolean alone, BooleanSupplier stopped) {
    talk.neighbours().awaitAll(1, patience.multipliedBy(STARTING), alone, stopped);
  }

  @Override
  public Round round(long round, float[][] models, LocalTraining.Step step) {
    long from = round * length;
    ImmutableSortedMap<Integer, LocalTraining.Done> done =
        training.steps(paces, from, from + length, models, step);
    long start = System.nanoTime();
    for (int k = 0; k < ids.length; k++) {
      told[k] = talk.neighbours().connections(ids[k]);
    }
    talk.say(round, false, done.get(node), models[node], ids);
    await(round, done.get(node), models[node]);
    heard = new float[models.length][];
    for (int k = 0; k < ids.length; k++) {
      heard[ids[k]] = ears[k].take(round);
    }
    exchange.hear(round, node, ids, heard, models);
    return new Round(
        done,
        Arrays.stream(ids)
            .filter(id -> heard[id] == null)
            .boxed()
            .collect(ImmutableList.toImmutableList()),
        talk.malformed(),
        System.nanoTime() - start);
  }

  /** Says it again to those who have connected anew, and may not have heard it. */
  private void repeat(long round, LocalTraining.Done done, float[] model) {
    for (int k = 0; k < ids.length; k++) {
      long now = talk.neighbours().connections(ids[k]);
      if (now > told[k]) {
        told[k] = now;
        talk.say(round, false, done, model, ids[k]);
      }
    }
  }

  private void await(long round, LocalTraining.Done done, float[] model) {
    long most = (warm ? patience : longer(patience, WARMING)).toNanos();
    long end = System.nanoTime() + most;
    warm = true;
    boolean stopping = false;
    while (true) {
      if (!stopping && stop.getAsBoolean()) {
        // The others are asked to stop too, most likely, after the same round
        stopping = true;
        end = Math.min(end, System.nanoTime() + LAST.toNanos());
      }
      repeat(round, done, model);
      Arrays.stream(ears).forEach(ear -> ear.listen(round));
      if (Arrays.stream(ears).noneMatch(ear -> ear.isAwaited(round))) {
        return;
      }
      long left = end - System.nanoTime();
      if (left <= 0) {
        Arrays.stream(ears).filter(ear -> ear.isAwaited(round)).forEach(Ear::tooLate);
        return;
      }
      // In slices, since a signal wakes nobody
      talk.neighbours().awaitNews(Duration.ofNanos(Math.min(left, 200_000_000)));
    }
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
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
