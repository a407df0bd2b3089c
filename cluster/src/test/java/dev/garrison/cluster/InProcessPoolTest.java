package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import dev.garrison.attacks.Attack;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InProcessPoolTest extends WorkerPoolContract {
  private static final String BLOCKING = BlockingAttack.class.getName();

  private final PluginRegistry registry = PluginRegistry.load(List.of(Attack.KIND), List.of());
  private final ToyExperiment toy = new ToyExperiment();
  private final Replica replica =
      new Replica(toy.model(), toy.train().shape(), ReplicaOptions.defaults());

  @AfterEach
  void close() {
    replica.close();
    registry.close();
  }

  @Override
  protected WorkerPool open(Experiment experiment, WorkerSettings settings, ChosenCodec codec) {
    return new InProcessPool(
        registry, experiment, replica, settings, codec.codec(), 3, FixedTimeout.none());
  }

  private WorkerPool open(
      Experiment experiment, WorkerSettings settings, int parallelism, StepTimeout timeout) {
    return new InProcessPool(
        registry, experiment, replica, settings, new Float32(), parallelism, timeout);
  }

  @Test
  void theNumberOfThreadsDoesNotChangeABit() {
    try (WorkerPool one = open(toy, settings(0.9f), 1, FixedTimeout.none());
        WorkerPool four = open(toy, settings(0.9f), 4, FixedTimeout.none())) {
      for (long step = 0; step < 10; step++) {
        assertArrayEquals(rows(one, step), rows(four, step), "step " + step);
      }
    }
  }

  @Test
  void readingAheadBetweenStepsDoesNotChangeABit() throws Exception {
    // Without worker 0, the others' ids are not their places in the pool
    WorkerSettings settings =
        new WorkerSettings(
            WORKERS, ImmutableSet.of(0), ImmutableSet.of(), Optional.empty(), 0.9f, new Seed(1));
    ForkJoinPool threads = new ForkJoinPool(3);
    try (WorkerPool alone = open(toy, settings, 1, FixedTimeout.none());
        WorkerPool helped = open(toy, settings, 3, FixedTimeout.none())) {
      for (int k = 0; k < 300; k++) {
        // Some steps are repeated, so that a batch was read in vain
        long step = k - k / 7;
        assertArrayEquals(
            rows(alone, step),
            CompletableFuture.supplyAsync(() -> rows(helped, step), threads).get(),
            "step " + step);
      }
    } finally {
      threads.shutdown();
    }
  }

  @Test
  void aWorkerThatIsLateIsAbsentUntilItIsDone() throws InterruptedException {
    BlockingAttack.reset();
    AdjustableTimeout timeout = new AdjustableTimeout(Duration.ofMillis(200));
    try (WorkerPool pool = open(toy, attacked(BLOCKING, 0, 1), 2, timeout)) {
      List<List<Integer>> rounds = new ArrayList<>();
      try {
        rounds.add(ids(pool, 0));
        BlockingAttack.awaitEntered();
        timeout.set(TestRuns.LONG);
        rounds.addAll(stepUntil(pool, List.of(0, 2, 3, 4)));
        assertEquals(0, attended(rounds, 1));
      } finally {
        // Before the pool is closed, which waits for it.
        BlockingAttack.release();
      }
      BlockingAttack.awaitLeft();
      // It has left the attack; its task may need a moment more to be over.
      rounds.addAll(stepUntil(pool, List.of(0, 1, 2, 3, 4)));
      assertEquals(new WorkerCounts(1, 1, rounds.size() - 1, 0), pool.counts().get(1));
      assertEquals(attended(rounds, 2), pool.counts().get(2).onTime());
    }
  }

  /** Makes steps until exactly these workers answer one, and returns who answered each. */
  private static List<List<Integer>> stepUntil(WorkerPool pool, List<Integer> expected) {
    long deadline = System.nanoTime() + TestRuns.LONG.toNanos();
    List<List<Integer>> rounds = new ArrayList<>();
    do {
      assertTrue(deadline - System.nanoTime() > 0, () -> "never " + expected);
      rounds.add(ids(pool, 1));
    } while (!rounds.get(rounds.size() - 1).equals(expected));
    return rounds;
  }

  private static long attended(List<List<Integer>> rounds, int worker) {
    return rounds.stream().filter(round -> round.contains(worker)).count();
  }

  @Test
  void slowWorkersWaitSideBySideOnOneThread() {
    StepTimeout timeout = new FixedTimeout(Duration.ofMillis(200));
    try (WorkerPool pool = open(toy, attacked("slow,delay:86400", 0, 0, 1, 2, 3), 1, timeout)) {
      // If they waited on the thread, the last worker's turn would come in four days
      assertEquals(1, attended(stepUntil(pool, List.of(4)), 4));
    }
  }

  @Test
  void aSlowWorkerAnswersNoSoonerThanItsDelay() {
    try (WorkerPool pool = open(toy, attacked("slow,delay:0.3", 0, 2), 1, FixedTimeout.none())) {
      long start = System.nanoTime();
      assertEquals(List.of(0, 1, 2, 3, 4), ids(pool, 0));
      assertTrue(Duration.ofNanos(System.nanoTime() - start).toMillis() >= 300);
    }
  }

  @Test
  void neitherAStateNorTheEndWaitsForAnAnswerHeldBack() {
    StepTimeout timeout = new FixedTimeout(Duration.ofMillis(200));
    try (WorkerPool pool = open(toy, attacked("slow,delay:86400", 0.5f, 4), 2, timeout)) {
      assertFalse(ids(pool, 0).contains(4));
      assertTrue(pool.state().containsKey("worker4/momentum"));
      assertFalse(ids(pool, 1).contains(4));
      assertEquals(new WorkerCounts(0, 0, 2, 0), pool.counts().get(4));
    }
  }

  @Test
  void oneByteASecondIsNotWaitedForInProcess() {
    try (WorkerPool pool = open(toy, attacked("garbage,kind:trickle", 0, 2))) {
      assertEquals(List.of(0, 1, 3, 4), ids(pool, 0));
      assertEquals(new WorkerCounts(0, 0, 1, 0), pool.counts().get(2));
    }
  }

  @Test
  void aWorkersBugReachesTheTrainingLoop() {
    try (WorkerPool pool = open(toy, attacked(FailingAttack.class.getName(), 0, 3))) {
      IllegalStateException e = assertThrows(IllegalStateException.class, () -> rows(pool, 0));
      assertTrue(e.getMessage().startsWith("worker 3 failed: "), e.getMessage());
    }
  }

  @Test
  void memoryThatRunsOutInAWorkerReachesTheTrainingLoop() {
    String attack = ExhaustedAttack.class.getName() + ",moment:computing";
    try (WorkerPool pool = open(toy, attacked(attack, 0, 3))) {
      assertExhausted(pool);
    }
  }

  @Test
  void noMemoryForAProposalReachesTheTrainingLoop() {
    ChosenCodec none = new ChosenCodec(PluginSpec.of("exhausted"), new ExhaustedCodec());
    try (WorkerPool pool = open(toy, settings(0), none)) {
      assertExhausted(pool);
      // Nobody is waited for who never computes
      pool.state();
    }
  }

  private static void assertExhausted(WorkerPool pool) {
    IllegalStateException e =
        assertTimeoutPreemptively(
            TestRuns.LONG, () -> assertThrows(IllegalStateException.class, () -> rows(pool, 0)));
    assertTrue(e.getMessage().contains("failed"), e.getMessage());
    assertInstanceOf(OutOfMemoryError.class, e.getCause());
  }

  @Test
  void aColludingAttackInsideAWorkerIsRefused() {
    UserException e =
        assertThrows(UserException.class, () -> open(toy, attacked("sign-flip", 0, 3)));
    assertEquals("sign-flip: not a local attack", e.getMessage());
  }

  @Test
  void momentumOutsideItsRangeIsRefused() {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class,
            () ->
                new WorkerSettings(
                    3, ImmutableSet.of(), ImmutableSet.of(), Optional.empty(), 1, new Seed(1)));
    assertEquals("momentum: expected in [0, 1), got 1.0", e.getMessage());
    assertThrows(
        IllegalArgumentException.class,
        () ->
            new WorkerSettings(
                3, ImmutableSet.of(), ImmutableSet.of(1), Optional.empty(), 0, new Seed(1)));
    assertEquals("silent", PluginSpec.of("silent").name());
  }
}
