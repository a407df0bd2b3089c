package dev.garrison.cluster;

import static dev.garrison.cluster.WorkerPoolContract.attacked;
import static dev.garrison.cluster.WorkerPoolContract.codec;
import static dev.garrison.cluster.WorkerPoolContract.settings;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.attacks.Noise;
import dev.garrison.attacks.Stale;
import dev.garrison.cluster.FakeNode.Line;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.ReplicaOptions;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjLongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Five mock nodes with a worker each. The node of worker 1 answers requests for state its way. */
@Tag("gate")
class LyingStateTest {
  private static final int D = 150_000;
  private static final int WORKERS = 5;
  private static final int CHANNEL = WORKERS + 1;

  private final List<FakeNode> nodes = new ArrayList<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger connections = new AtomicInteger();
  private RemotePool pool;

  @AfterEach
  void close() {
    pool.close();
    nodes.forEach(FakeNode::close);
  }

  private void connect(WorkerSettings settings, String codec, ObjLongConsumer<Line> answer) {
    ImmutableList.Builder<Route> routes = ImmutableList.builder();
    for (int worker = 0; worker < WORKERS; worker++) {
      FakeNode node = worker == 1 ? special(answer) : stateless();
      nodes.add(node);
      routes.add(new Dialler(node.address(TestNodes.slot(worker)), Optional.empty()));
    }
    RunSetup run =
        new RunSetup(
            PluginSpec.of("toy"),
            ReplicaOptions.defaults(),
            settings,
            D,
            0,
            codec(codec),
            TestRuns.SETUP);
    pool = TestRuns.pool(routes.build(), run);
    pool.declareByzantine(1);
    pool.awaitReady(TestRuns.LONG);
  }

  private FakeNode special(ObjLongConsumer<Line> answer) {
    return new FakeNode((line, message) -> {
      if (message.hasOpen()) {
        connections.incrementAndGet();
        line.ready();
      } else if (message.hasStateAsked()) {
        requests.incrementAndGet();
        answer.accept(line, message.getStateAsked().getRequest());
      }
    });
  }

  private static FakeNode stateless() {
    return new FakeNode((line, message) -> {
      if (message.hasOpen()) {
        line.ready();
      } else if (message.hasStateAsked()) {
        line.stateSent(message.getStateAsked().getRequest());
      }
    });
  }

  private static float[] ones(int length) {
    float[] values = new float[length];
    Arrays.fill(values, 1);
    return values;
  }

  private static ObjLongConsumer<Line> sending(int length, String... names) {
    return (line, request) -> {
      for (String name : names) {
        line.stateVector(1, name, length, CHANNEL);
        line.vector(CHANNEL, request, ones(length));
      }
      line.stateSent(request);
    };
  }

  /** Checks that the state of worker 1 is taken in full, or else not at all and counted. */
  private void assertTaken(boolean isTaken, String... names) {
    Map<String, float[]> state = pool.state();
    for (String name : names) {
      float[] values = state.get("worker1/" + name);
      assertEquals(isTaken, values != null && values[0] == 1, name);
    }
    // The count follows the end of the transfer
    while (!isTaken && pool.counts().get(1).malformed() == 0) {
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(1));
    }
    assertEquals(isTaken, pool.counts().get(1).malformed() == 0);
    assertEquals(0, pool.counts().get(0).malformed());
  }

  @ParameterizedTest
  @CsvSource({
    "0, float32, a b c e, 0, false",
    "0, float32, momentum, 0, false",
    "0, rand-k, unsent, 0, false",
    "0.9, float32, momentum a, 0, false",
    "0.9, float32, momentum unsent, 0, false",
    "0.9, float32, momentum attack0/steps, 0, false",
    "0, top-k, unsent, -1, false",
    "0, top-k, unsent, 1, false",
    "0.9, float32, momentum, 0, true",
    "0.9, top-k, momentum unsent, 0, true"
  })
  void onlyWhatTheStagesAndTheCodecKeepIsTaken(
      float momentum, String codec, String names, int extraValues, boolean isTaken) {
    connect(settings(momentum), codec, sending(D + extraValues, names.split(" ")));
    assertTaken(isTaken, names.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "true, attack0/a attack0/b, true",
    "true, attack0/a attack0/b attack0/c, false",
    "true, a, false",
    "false, attack0/a, false"
  })
  void anAttackStoresOnlyWhatItDeclares(boolean hasState, String names, boolean isTaken) {
    connect(attacked("stale", 0, 1), "float32", sending(D, names.split(" ")));
    pool.declareAttacks(1, List.of(hasState ? Stale.class : Noise.class), hasState ? 2 : 0);
    assertTaken(isTaken, names.split(" "));
  }

  @Test
  void aNodeThatHangsUpIsLeftOutOfTheNextCheckpoint() {
    connect(settings(0), "float32", (line, request) -> line.end(Status.INTERNAL));
    assertEquals(Set.of(), pool.state().keySet());
    pool.awaitReady(TestRuns.LONG);
    assertEquals(Set.of(), pool.state().keySet());
    assertEquals(1, requests.get());
  }

  /** Sends two vectors at 400 kbit/s and a little more, which takes twenty seconds. */
  private static void trickle(Line line, long request) {
    int piece = D / 10;
    for (String name : List.of("momentum", "unsent")) {
      line.stateVector(1, name, D, CHANNEL);
      for (int from = 0; from < D; from += piece) {
        Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(1));
        line.values(CHANNEL, request, from, ones(piece));
      }
    }
    line.stateSent(request);
  }

  /** Only real time shows that the wait outlasts the 15 s that a silent node gets. */
  @Test
  @Tag("long")
  void aSlowNodeKeepsItsConnectionAndHoldsUpOnlyTheFirstAndTheLastCheckpoint() {
    connect(
        settings(0.9f),
        "top-k",
        (line, request) -> {
          if (request == 1) {
            new Thread(() -> trickle(line, request)).start();
          } else {
            sending(D, "momentum", "unsent").accept(line, request);
          }
        });
    for (int checkpoint = 0; checkpoint < 5; checkpoint++) {
      assertArrayEquals(ones(D), pool.state().get("worker1/unsent"));
    }
    assertEquals(1, requests.get());
    pool.expectLastState();
    assertTrue(pool.state().containsKey("worker1/unsent"));
    assertEquals(2, requests.get());
    assertEquals(1, connections.get());
    assertEquals(0, pool.counts().get(1).malformed());
  }
}
