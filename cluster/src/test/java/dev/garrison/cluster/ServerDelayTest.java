package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.FakeNode.Line;
import dev.garrison.cluster.accounts.ManualClock;
import dev.garrison.cluster.accounts.ServerClock;
import dev.garrison.cluster.accounts.StuckThread;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.core.PluginSpec;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Deadlines follow the server's clock, and that follows the server's threads. */
@Timeout(600)
class ServerDelayTest {
  private static final int D = ToyExperiment.DIMENSION;

  /** Longer than the clock takes to notice a thread that is behind. */
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  private final TestNodes nodes = new TestNodes(0, Optional.empty());

  @AfterEach
  void close() {
    nodes.close();
  }

  private RemotePool pool(Route node) {
    return new RemotePool(
        ImmutableList.of(node),
        nodes.run(PluginSpec.of("toy"), WorkerPoolContract.settings(0), D),
        new FixedTimeout(TIMEOUT),
        1,
        0,
        Optional.empty(),
        () -> false,
        Optional.of(TestRuns.LONG),
        Optional.empty());
  }

  private static Route routeTo(FakeNode node) {
    return new Dialler(node.address(TestNodes.slot(0)), Optional.empty());
  }

  private static void propose(Line line, int worker) {
    line.vector(1 + worker, 0, new float[D]);
    line.answered(worker, 0, true);
  }

  @Test
  @Tag("gate")
  void nobodyIsLateWhileTheServerIsBehind() throws Exception {
    CompletableFuture<Line> asked = new CompletableFuture<>();
    try (FakeNode node =
            new FakeNode((line, message) -> {
              if (message.hasOpen()) {
                line.ready();
              } else if (message.hasStep()) {
                List.of(0, 1, 2, 3).forEach(worker -> propose(line, worker));
                asked.complete(line);
              }
            });
        RemotePool pool = pool(routeTo(node));
        StuckThread behind = new StuckThread()) {
      pool.awaitReady(TestRuns.LONG);
      pool.clock().watch(behind);
      var step = CompletableFuture.supplyAsync(() -> WorkerPoolContract.ids(pool, 0));
      Line line = asked.get();
      assertThrows(
          TimeoutException.class, () -> step.get(3 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
      propose(line, 4);
      assertEquals(List.of(0, 1, 2, 3, 4), step.get());
    }
  }

  @Test
  @Tag("gate")
  void aPoolsClockWatchesTheThreadOfItsTimer() throws Exception {
    Semaphore dials = new Semaphore(1);
    CompletableFuture<Void> dialledAgain = new CompletableFuture<>();
    try (FakeNode node = new FakeNode((line, _) -> line.end(Status.UNAVAILABLE));
        RemotePool pool =
            pool(() -> {
              if (!dials.tryAcquire()) {
                // The timer dials, so this holds it up
                dialledAgain.complete(null);
                dials.acquireUninterruptibly();
              }
              return routeTo(node).channel();
            })) {
      try {
        dialledAgain.get();
        long start = pool.clock().read();
        assertThrows(
            TimeoutException.class,
            () -> new CompletableFuture<>().get(2 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        assertTrue(pool.clock().read() - start < TIMEOUT.toNanos());
      } finally {
        dials.release(Short.MAX_VALUE);
      }
    }
  }

  @Test
  void theClockWatchesTheThreadsThatReadFromSites() {
    ManualClock wall = new ManualClock();
    ServerClock clock = new ServerClock(wall);
    try (Listener _ = Listener.forSites(1, _ -> Optional.empty(), clock)) {
      wall.advance(Duration.ofHours(1));
      assertTrue(clock.read() < TIMEOUT.toNanos());
    }
  }
}
