package dev.garrison.cluster.mpi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerPoolContract;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Rank;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three ranks in this process, over queues in place of the library. deploy's MpiIT has the real
 * ones.
 */
@Tag("gate")
class MpiPoolTest extends WorkerPoolContract {
  private final PluginRegistry registry = TestRuns.registry();
  private final Map<List<Integer>, Queue<ByteBuffer>> lines = new ConcurrentHashMap<>();
  private final Set<Integer> dead = ConcurrentHashMap.newKeySet();
  private final Set<Integer> finished = ConcurrentHashMap.newKeySet();
  private final List<MpiWorld> ranks = new ArrayList<>();
  private final List<Thread> nodes = new ArrayList<>();

  @BeforeEach
  void start() {
    IntStream.range(0, 3).forEach(rank -> ranks.add(new MpiWorld(() -> new Queues(rank))));
    ranks.subList(1, 3).forEach(rank -> nodes.add(new Thread(() -> rank.serve(registry))));
    nodes.forEach(Thread::start);
  }

  @AfterEach
  void close() {
    ranks.forEach(MpiWorld::close);
    nodes.forEach(Uninterruptibles::joinUninterruptibly);
    registry.close();
  }

  @Override
  protected WorkerPool open(Experiment experiment, WorkerSettings settings, ChosenCodec codec) {
    WorkerPool pool =
        TestRuns.pool(ranks.get(0).routes(), TestRuns.setup(experiment, settings, codec));
    try {
      pool.awaitReady(Duration.ofMinutes(1));
      return pool;
    } catch (UserException e) {
      pool.close();
      throw e;
    }
  }

  @Test
  void allRanksLeaveMpiWhenRankZeroDoes() {
    ranks.get(0).close();
    nodes.forEach(Uninterruptibles::joinUninterruptibly);
    ranks.forEach(MpiWorld::close);
    assertEquals(Set.of(0, 1, 2), finished);
  }

  @Test
  void theWorkersOfADeadRankAreMissingAndNobodyWaitsForItAtTheEnd() {
    try (WorkerPool pool = open(TestRuns.experiment(), settings(0))) {
      dead.add(2);
      assertEquals(List.of(0, 2, 4), ids(pool, 0));
    }
    ranks.get(0).close();
    assertFalse(finished.contains(0));
  }

  @ParameterizedTest
  @CsvSource({"99, 0", "-1, 0", "3, -1", "3, 2000000000", "1, 0"})
  @QuickCases(4)
  void aRankThatBreaksTheProtocolIsLeftOut(int kind, int length) {
    try (WorkerPool pool = open(TestRuns.experiment(), settings(0))) {
      line(2, 0).add(ByteBuffer.allocate(12).putInt(kind).putInt(1).putInt(length).flip());
      assertEquals(List.of(0, 2, 4), ids(pool, 0));
    }
  }

  private Queue<ByteBuffer> line(int from, int to) {
    return lines.computeIfAbsent(List.of(from, to), ends -> new ConcurrentLinkedQueue<>());
  }

  private final class Queues implements Communicator {
    private final int own;

    Queues(int own) {
      this.own = own;
    }

    @Override
    public Rank rank() {
      return new Rank(own, 3);
    }

    @Override
    public Transfer send(ByteBuffer message, int to) {
      line(own, to)
          .add(ByteBuffer.allocate(message.limit()).put(message.slice(0, message.limit())).flip());
      return () -> true;
    }

    @Override
    public Transfer receive(ByteBuffer room, int from) {
      return () -> {
        if (dead.contains(from) || dead.contains(own)) {
          throw new IOException("process failed");
        }
        ByteBuffer next = line(from, own).poll();
        if (next != null) {
          room.duplicate().put(next);
        }
        return next != null;
      };
    }

    @Override
    public void finish() {
      finished.add(own);
    }
  }
}
