package dev.garrison.runner.trainers.peers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.runner.config.Paces;
import dev.garrison.runner.trainers.local.LocalTraining;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The rounds of one node that exchanges with one neighbour at a time, in other processes. It asks
 * and goes on. A thread of its own takes in what comes and answers at once, also while a gradient
 * is computed; so nobody waits for anybody.
 */
final class NodeMeetings implements Course {
  private static final Duration LOOK = Duration.ofMillis(200);

  private final LocalTraining training;
  private final Exchange exchange;
  private final Paces paces;
  private final Meetings meetings;
  private final int length;
  private final int node;
  private final PeerTalk talk;
  private final Duration patience;
  private final Thread host;

  /** When each neighbour was asked for what it has not answered yet, by id. */
  private final Map<Integer, Long> asked = new TreeMap<>();

  /** The local step after which each neighbour was heard last, by id. */
  private final Map<Integer, Long> met = new TreeMap<>();

  /** Each neighbour's own local step when it was heard last, by id. */
  private final Map<Integer, Long> reached = new TreeMap<>();

  /** Neighbours that have not been heard since they were missing. */
  private final Set<Integer> overdue = new TreeSet<>();

  /** The nodes' models; that of this one changes under the lock of this object alone. */
  private float[][] models = {};

  private float[] seen = {};
  private Optional<LocalTraining.Done> latest = Optional.empty();
  private long time;
  private Optional<RuntimeException> failure = Optional.empty();

  /** Whether the node takes part: between two rounds its model stays as it is. */
  private boolean open;

  /** When any neighbour was heard last. */
  private long heardAt = System.nanoTime();

  /** Until when the node may skip rounds. Only an outage allows it: a slow node makes them all. */
  private long rejoinsUntil = heardAt;

  private volatile boolean closed;

  /**
   * @param length local steps in a round
   * @param node the one in this process
   * @param talk closed with this
   * @param patience how long an answer may take before the neighbour is asked again
   */
  NodeMeetings(
      LocalTraining training,
      Exchange exchange,
      Paces paces,
      Meetings meetings,
      int length,
      int node,
      PeerTalk talk,
      Duration patience) {
    this.training = training;
    this.exchange = exchange;
    this.paces = paces;
    this.meetings = meetings;
    this.length = length;
    this.node = node;
    this.talk = talk;
    this.patience = patience;
    this.host = new Thread(this::receive, "exchanges");
    host.setDaemon(true);
  }

  @Override
  public void awaitReady(boolean alone, Optional<Duration> limit, BooleanSupplier stop) {
    // For the whole graph: a node that began early would make its rounds without anybody
    talk.neighbours()
        .awaitAll(
            paces.units().size(), patience.multipliedBy(NodeRounds.STARTING), alone, limit, stop);
    // A restart counts as a long silence
    heardAt = System.nanoTime() - (alone ? patience.toNanos() : 0);
    host.start();
  }

  @Override
  public synchronized long rejoin(long round, Rejoining rule, float[][] all) {
    if (System.nanoTime() - rejoinsUntil >= 0) {
      return round;
    }
    long next =
        rule.round(
            round, IntStream.of(talk.ids()).mapToLong(id -> reached.getOrDefault(id, 0L) / length));
    return next - round > Rejoining.NEAR ? next : round;
  }

  @Override
  public synchronized boolean isAlone() {
    int[] ids = talk.ids();
    return ids.length > 0
        && IntStream.of(ids).allMatch(id -> overdue.contains(id) || !talk.neighbours().isThere(id));
  }

  @Override
  public boolean isFinishingLate() {
    return IntStream.of(talk.ids()).anyMatch(talk.neighbours()::isDone);
  }

  @Override
  public Round round(long round, float[][] all, LocalTraining.Step step) {
    LocalTraining.Done done = null;
    TreeSet<Integer> missing = new TreeSet<>();
    long exchanging = 0;
    for (long now = round * length; now < (round + 1) * length; now++) {
      LocalTraining.Done made =
          training
              .steps(
                  paces,
                  now,
                  now + 1,
                  snapshot(all),
                  (id, ignored, gradient) -> {
                    synchronized (this) {
                      step.descend(id, all[id], gradient);
                    }
                  })
              .get(node);
      done = done == null ? made : done.then(made);
      long start = System.nanoTime();
      long at = now;
      synchronized (this) {
        latest = Optional.of(made);
        time = at;
        open = true;
        listen();
        meetings.after(node, at, other -> ask(other, missing));
      }
      exchanging += System.nanoTime() - start;
    }
    synchronized (this) {
      open = false;
      if (failure.isPresent()) {
        throw failure.get();
      }
      return new Round(
          ImmutableSortedMap.of(node, done),
          ImmutableList.copyOf(missing),
          talk.malformed(),
          exchanging,
          0);
    }
  }

  /** The node's model as it is now, for a gradient. */
  private synchronized float[][] snapshot(float[][] all) {
    models = all;
    float[] own = all[node];
    seen = seen.length == own.length ? seen : new float[own.length];
    System.arraycopy(own, 0, seen, 0, own.length);
    float[][] copies = new float[all.length][];
    copies[node] = seen;
    return copies;
  }

  private void ask(int other, TreeSet<Integer> missing) {
    if (rests(other)) {
      return;
    }
    Long since = asked.get(other);
    boolean there = talk.neighbours().isThere(other);
    boolean waiting = there && since != null && System.nanoTime() - since < patience.toNanos();
    if (!waiting && (since != null || !there)) {
      missing.add(other);
      overdue.add(other);
    }
    if (overdue.contains(other) && !isAhead(other)) {
      exchange.miss(node, other);
    }
    if (!waiting && there && exchange.tellsNews(node, other)) {
      asked.put(other, System.nanoTime());
      talk.say(time, true, latest.orElseThrow(), models[node], other);
    }
  }

  /**
   * Whether the node has exchanged with a neighbour a moment ago. Its model has to take in what
   * came of it: with dual variables, a second exchange would undo the first. Nor can a neighbour
   * flood it.
   */
  private boolean rests(int neighbour) {
    return time - met.getOrDefault(neighbour, Long.MIN_VALUE / 2) < Math.max(1, length / 4);
  }

  /** A neighbour's last word counts until this node has come as far: it may just be done. */
  private boolean isAhead(int neighbour) {
    return reached.getOrDefault(neighbour, -1L) >= time;
  }

  private void receive() {
    while (!closed) {
      talk.neighbours().awaitNews(LOOK);
      try {
        listen();
      } catch (RuntimeException e) {
        synchronized (this) {
          failure = Optional.of(e);
        }
        return;
      }
    }
  }

  private void listen() {
    for (int id : talk.ids()) {
      hear(id);
    }
  }

  private synchronized void hear(int id) {
    Optional<Neighbours.Message> next =
        open && !rests(id) ? talk.neighbours().hear(id) : Optional.empty();
    if (next.isEmpty()) {
      return;
    }
    met.put(id, time);
    long now = System.nanoTime();
    if (now - heardAt >= patience.toNanos()) {
      rejoinsUntil = now + patience.toNanos();
    }
    heardAt = now;
    try (Neighbours.Message message = next.get()) {
      overdue.remove(id);
      reached.put(id, message.step());
      // Where both have asked, each has the other's answer already
      boolean mine = asked.remove(id) != null;
      if (message.asks() && !mine && exchange.tellsNews(node, id)) {
        // Before the node takes in what it heard: both ends exchange what they had
        talk.say(time, false, latest.get(), models[node], id);
      }
      float[][] said = new float[models.length][];
      said[id] = message.values();
      exchange.hear(time, node, new int[] {id}, said, models);
    }
  }

  @Override
  public TrafficCounts traffic() {
    return talk.neighbours().traffic();
  }

  @Override
  public void close() {
    closed = true;
    // It would take the news that neighbours have ended their connections
    Uninterruptibles.joinUninterruptibly(host);
    talk.neighbours().close();
  }
}
