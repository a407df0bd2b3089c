package dev.garrison.runner.trainers.peers;

import com.google.common.base.Ticker;
import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.TrafficCounts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/**
 * Nodes and their connections in virtual time. Each node has a thread, but only the one that is due
 * first runs, so every run is the same. As in TCP, a line keeps its order, holds a limited backlog,
 * and delivers it bit by bit.
 */
final class VirtualLines extends Ticker {
  private static final long LATENCY = 1_000_000;
  private static final int BACKLOG = 40;

  final List<End> ends;
  private long now;

  VirtualLines(int nodes) {
    ends = IntStream.range(0, nodes).mapToObj(id -> new End(id, nodes)).toList();
  }

  @Override
  public long read() {
    return now;
  }

  /** Runs each node's program to its end. */
  void run(IntConsumer program) {
    List<CompletableFuture<Void>> all =
        ends.stream()
            .map(end ->
                CompletableFuture.runAsync(() -> end.run(program), job -> new Thread(job).start()))
            .toList();
    handOver();
    all.forEach(CompletableFuture::join);
  }

  private void handOver() {
    End first = ends.get(0);
    for (End end : ends) {
      first = end.due < first.due ? end : first;
    }
    if (first.due < Long.MAX_VALUE) {
      now = first.due;
      first.turn.release();
    }
  }

  /** Holds back all that two nodes send each other for some time. */
  void cut(int one, int other, Duration time) {
    ends.get(one).from[other].blocked = now + time.toNanos();
    ends.get(other).from[one].blocked = now + time.toNanos();
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Said(long step, boolean asks, float[] values) implements Neighbours.Message {
    @Override
    public void close() {}
  }

  private static final class Line {
    final Deque<Said> backlog = new ArrayDeque<>();
    long blocked;
    long next;
    long waitedIn = -1;
    long connections = 1;

    long arrival() {
      return backlog.isEmpty() ? Long.MAX_VALUE : Math.max(blocked, next);
    }
  }

  /** One node's view. */
  final class End implements Neighbours {
    /** What the node claims in place of its round. */
    LongUnaryOperator label = round -> round;

    /** The node is suspended this long after it has next sent a message to one neighbour. */
    Duration pause = Duration.ZERO;

    private final int id;
    private final Line[] from;
    private final Semaphore turn = new Semaphore(0);
    private long due;
    private boolean listening;
    private boolean down;
    private boolean done;

    End(int id, int nodes) {
      this.id = id;
      this.from = new Line[nodes];
      Arrays.setAll(from, other -> new Line());
    }

    private void run(IntConsumer program) {
      turn.acquireUninterruptibly();
      try {
        program.accept(id);
      } finally {
        due = Long.MAX_VALUE;
        handOver();
      }
    }

    void spend(Duration time) {
      due = now + time.toNanos();
      handOver();
      turn.acquireUninterruptibly();
    }

    /** Loses all connections and messages, and connects again after some time. */
    void restart(Duration time) {
      down = true;
      spend(time);
      down = false;
      for (End other : ends) {
        from[other.id] = new Line();
        from[other.id].connections = other.done ? 0 : 1;
        other.from[id].connections++;
      }
    }

    @Override
    public int say(long step, boolean asks, float[] values, int... neighbours) {
      int sent = 0;
      for (int neighbour : neighbours) {
        End other = ends.get(neighbour);
        Line line = other.from[id];
        if (isThere(neighbour) && line.backlog.size() < BACKLOG) {
          line.next = line.backlog.isEmpty() ? now + LATENCY : line.next;
          line.backlog.add(new Said(label.applyAsLong(step), asks, values.clone()));
          if (other.listening) {
            other.due = Math.min(other.due, Math.max(now, line.arrival()));
          }
          sent++;
        }
        if (!pause.isZero()) {
          spend(pause);
          pause = Duration.ZERO;
        }
      }
      return sent;
    }

    @Override
    public Optional<Message> hear(int neighbour) {
      Line line = from[neighbour];
      if (line.arrival() > now) {
        return Optional.empty();
      }
      // A mailbox holds two messages, and is refilled by another thread
      line.next = line.backlog.size() % 2 == 0 ? now : now + LATENCY;
      return Optional.of(line.backlog.remove());
    }

    @Override
    public boolean awaitNews(Duration patience) {
      long end = now + patience.toNanos();
      long first =
          Arrays.stream(from)
              .mapToLong(Line::arrival)
              .filter(at -> at > now)
              .reduce(end, Math::min);
      listening = true;
      spend(Duration.ofNanos(first - now));
      listening = false;
      return now < end;
    }

    @Override
    public void sayWaiting(long round) {
      for (End other : ends) {
        if (other.from[id].blocked <= now) {
          other.from[id].waitedIn = round;
        }
      }
    }

    @Override
    public long waitedIn(int neighbour) {
      return from[neighbour].waitedIn;
    }

    @Override
    public boolean isThere(int neighbour) {
      return !ends.get(neighbour).down && !isDone(neighbour);
    }

    @Override
    public long connections(int neighbour) {
      return from[neighbour].connections;
    }

    @Override
    public boolean isDone(int neighbour) {
      return ends.get(neighbour).done && from[neighbour].backlog.isEmpty();
    }

    @Override
    public long malformed(int neighbour) {
      return 0;
    }

    @Override
    public void awaitAll(int radius, Duration patience, boolean alone, BooleanSupplier stop) {
      throw new AssertionError("all begin connected");
    }

    @Override
    public void sayGarbage(byte[] bytes, int... neighbours) {
      throw new AssertionError("all keep to the protocol");
    }

    @Override
    public TrafficCounts traffic() {
      throw new AssertionError("no test asks for it");
    }

    @Override
    public void close() {
      done = true;
    }
  }
}
