package dev.garrison.cluster;

import static dev.garrison.cluster.WorkerPoolContract.attacked;
import static dev.garrison.cluster.WorkerPoolContract.codec;
import static dev.garrison.cluster.WorkerPoolContract.rows;
import static dev.garrison.cluster.WorkerPoolContract.settings;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dev.garrison.attacks.Noise;
import dev.garrison.attacks.Slow;
import dev.garrison.attacks.Stale;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.pools.RunUpdates;
import dev.garrison.cluster.remote.DataOffer;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.experiments.OneDnn;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node of workers 1 and 3 is restarted, while every step waits for all workers. */
@Tag("gate")
class ReturningNodeTest {
  private final TestNodes nodes = new TestNodes(2, Optional.empty());
  private final AtomicBoolean stop = new AtomicBoolean();
  private boolean looksAhead;

  @AfterEach
  void close() {
    nodes.close();
  }

  private RemotePool open(WorkerSettings settings, String codec) {
    RunSetup run = TestRuns.setup(new ToyExperiment(), settings, codec(codec));
    UpdateSpec plain = RunUpdates.of(run);
    RemotePool pool =
        new RemotePool(
            nodes.addresses().stream()
                .<Route>map(node -> new Dialler(node, Optional.empty()))
                .collect(ImmutableList.toImmutableList()),
            run,
            looksAhead ? plain.withLookAhead() : plain,
            FixedTimeout.none(),
            settings.count(),
            0,
            Optional.empty(),
            stop::get,
            Optional.empty(),
            Optional.empty(),
            OneDnn.byDefault(),
            false,
            0,
            DataOffer.none());
    pool.awaitReady(TestRuns.LONG);
    return pool;
  }

  /** Checks that exactly the expected workers differ from an undisturbed run, and are reported. */
  private void assertResets(
      Set<Integer> expected,
      WorkerSettings settings,
      String codec,
      Consumer<RemotePool> beforeFirstStep,
      Consumer<RemotePool> beforeFault) {
    float[][] undisturbed;
    try (RemotePool pool = open(settings, codec)) {
      IntStream.range(0, 3).forEach(step -> rows(pool, step));
      undisturbed = rows(pool, 3);
    }
    try (RemotePool pool = open(settings, codec)) {
      beforeFirstStep.accept(pool);
      rows(pool, 0);
      pool.state();
      rows(pool, 1);
      rows(pool, 2);
      beforeFault.accept(pool);
      nodes.stop(1);
      nodes.restart(1);
      float[][] after = rows(pool, 3);
      Set<Integer> different =
          IntStream.range(0, settings.count())
              .filter(id -> !Arrays.equals(undisturbed[id], after[id]))
              .boxed()
              .collect(Collectors.toSet());
      assertEquals(expected, different);
      assertEquals(expected, pool.takeResets());
      rows(pool, 4);
      assertEquals(Set.of(), pool.takeResets());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "float32, 0.9, true",
    "bfloat16, 0, true",
    "rand-k, 0, true",
    "bfloat16, 0.9, false",
    "top-k, 0, false"
  })
  void workersGoOnExactlyOrAreReportedAsReset(String codec, float momentum, boolean isExact) {
    assertResets(
        isExact ? Set.of() : Set.of(1, 3), settings(momentum), codec, pool -> {}, pool -> {});
  }

  @Test
  void workersThatLookAheadGoOnExactly() {
    looksAhead = true;
    assertResets(Set.of(), settings(0.9f), "float32", pool -> {}, pool -> {});
    assertResets(Set.of(1, 3), settings(0.9f), "bfloat16", pool -> {}, pool -> {});
  }

  @Test
  void anyStateIsRestoredRightAfterItsCollection() {
    assertResets(Set.of(), settings(0.9f), "top-k", pool -> {}, RemotePool::state);
  }

  @Test
  void theRemainderOfAnEarlierCodecDoesNotMakeHonestWorkersMalformed() {
    Map<String, float[]> saved;
    try (RemotePool pool = open(settings(0.9f), "top-k")) {
      rows(pool, 0);
      saved = pool.state();
    }
    try (RemotePool pool = open(settings(0.9f), "bfloat16")) {
      pool.restore(saved);
      rows(pool, 1);
      assertEquals(5, pool.state().size());
      assertEquals(Set.of(), pool.outdatedWorkers());
    }
  }

  @Test
  void onlyAnAttackerThatHidesItsStateIsReset() {
    assertResets(
        Set.of(),
        attacked("slow,delay:0.001", 0.9f, 1),
        "float32",
        declare(Slow.class),
        pool -> {});
    assertResets(
        Set.of(1), attacked("noise", 0.9f, 1), "float32", declare(Noise.class), pool -> {});
    assertResets(
        Set.of(1), attacked("stale,lag:1", 0, 1), "float32", declare(Stale.class), pool -> {});
  }

  private static Consumer<RemotePool> declare(Class<?> attack) {
    return pool -> pool.declareAttacks(1, List.of(attack), 2);
  }

  @Test
  void aRunThatStopsWhileItWaitsSavesTheMomentumOfItsLastWholeStep() {
    try (RemotePool pool = open(settings(0.9f), "float32")) {
      float[][] momenta = rows(pool, 0);
      nodes.stop(1);
      stop.set(true);
      assertEquals(0, rows(pool, 1).length);
      Map<String, float[]> state = pool.state();
      for (int id = 0; id < momenta.length; id++) {
        assertArrayEquals(momenta[id], state.get("worker" + id + "/momentum"));
      }
      assertEquals(Set.of(), pool.outdatedWorkers());
    }
  }
}
