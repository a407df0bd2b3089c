package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ObjectArrays;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes without a server that talk over the network, here each in a thread of its own. */
@Timeout(600)
@Tag("gate")
class PeersTest {
  private static final int NODES = 4;

  @TempDir private Path folder;

  private static RunConfigBuilder run(String trainer, int steps) {
    return RunConfig.builder()
        .experiment("digits,model:logistic")
        .workers(NODES)
        .seed(4)
        .option("trainer", "peer-to-peer," + trainer)
        .localSteps(3, "fixed,initial-rate:0.1")
        .option("until-step", "" + steps)
        .option("evaluation-delta", "-1")
        .quiet();
  }

  /** Trains some of the nodes, all at a time. */
  private List<RunResult> train(
      String trainer, int steps, String peers, IntPredicate which, String... more) {
    ExecutorService threads = Executors.newFixedThreadPool(NODES);
    try {
      List<CompletableFuture<RunResult>> runs =
          IntStream.range(0, NODES)
              .filter(which)
              .mapToObj(node -> {
                RunConfigBuilder run =
                    run(trainer, steps)
                        .option("peers", peers)
                        .option("node", "" + node)
                        .option("insecure")
                        .runDir(folder.resolve("node" + node));
                for (int k = 0; k < more.length; k += 2) {
                  run.option(more[k], more[k + 1]);
                }
                return CompletableFuture.supplyAsync(() -> Training.run(run.build()), threads);
              })
              .toList();
      return runs.stream().map(CompletableFuture::join).toList();
    } finally {
      threads.shutdown();
    }
  }

  private static String addresses() throws IOException {
    return Arrays.stream(FreePorts.take(NODES))
        .mapToObj(port -> "\"127.0.0.1:" + port + "\"")
        .collect(Collectors.joining(",", "{\"peers\":[", "]}"));
  }

  @ParameterizedTest
  @CsvSource({"complete, 0", "ring, 0", "erdos-renyi, 1"})
  void aGraphThatCannotFitIntoMemoryIsRefused(String graph, int f) {
    // The weights of its edges take 80 GB
    RunConfigBuilder run =
        run("graph:" + graph, 1).workers(100_000).declaredByzantine(f).runDir(folder);
    String message =
        assertThrows(UserException.class, () -> Training.run(run.build())).getMessage();
    assertTrue(message.contains("100000 peers do not fit into memory"), message);
  }

  @ParameterizedTest
  @CsvSource({
    "algorithm:gossip, float32",
    "algorithm:gossip, bfloat16",
    "algorithm:admm-isvr, float32",
    "algorithm:admm-isvr, rand-k",
    "algorithm:gossip, top-k",
    "'algorithm:nna,b:1', float32"
  })
  @QuickCases(4)
  void theBitsAreThoseOfOneProcess(String algorithm, String codec) throws IOException {
    String trainer = "graph:complete," + algorithm;
    Training.run(run(trainer, 20).codec(codec).runDir(folder.resolve("one")).build());
    String peers = addresses();
    train(trainer, 12, peers, node -> true, "codec", codec, "swap-timeout", "120");
    train(trainer, 20, peers, node -> true, "codec", codec, "swap-timeout", "120");
    for (int node = 0; node < NODES; node++) {
      String name = "nodes/model" + node;
      assertArrayEquals(
          RunFiles.vectors(folder.resolve("one")).get(name),
          RunFiles.vectors(folder.resolve("node" + node)).get(name),
          name);
    }
  }

  @Test
  @Tag("long")
  void withoutAppointmentsNobodyWaits() throws IOException {
    List<RunResult> results =
        train("graph:ring,algorithm:pdmm-isvr,exchange:schedule", 800, addresses(), node -> true);
    // How often they hear each other depends on the machine, so this asks for much less than they
    // usually reach.
    results.forEach(
        result -> assertTrue(result.evaluation().accuracy().getAsDouble() > 0.5, result.report()));
    // Only what a neighbour says changes the dual variable of its edge
    for (int node = 0; node < NODES; node++) {
      Map<String, float[]> saved = RunFiles.vectors(folder.resolve("node" + node));
      for (int k = 0; k < 2; k++) {
        float[] dual = saved.get("exchange/dual%d/%d".formatted(node, k));
        assertFalse(Arrays.equals(new float[dual.length], dual), "node " + node + " heard nothing");
      }
    }
  }

  /** The message names an attack, which then works. */
  @Test
  void attacksThatKnowEverybodysModelsAreRefused() throws IOException {
    String[] attacked = {"nb-real-byz-workers", "1", "attack", "reverse"};
    CompletionException e =
        assertThrows(
            CompletionException.class,
            () -> train("graph:complete,algorithm:nna,b:1", 2, addresses(), one -> true, attacked));
    assertTrue(e.getCause() instanceof UserException, e::toString);
    attacked[3] = e.getMessage().replaceAll(".* like ", "");
    train("graph:complete,algorithm:nna,b:1", 2, addresses(), one -> true, attacked);
  }

  /** As a node that died late, and is back when the others are done. */
  @Test
  @Tag("long")
  void aNodeThatGoesOnNeedsNobody() throws IOException {
    String peers = addresses();
    String trainer = "graph:complete,algorithm:gossip";
    train(trainer, 5, peers, node -> true);
    List<RunResult> results = train(trainer, 8, peers, node -> node == 2, "swap-timeout", "1");
    assertEquals(8, results.get(0).step());
    assertTrue(results.get(0).report().contains("exchanges: ended alone, after 3 rounds"));
  }

  @Test
  void aNodeThatHasLostItsFolderJoinsTheOthersRound() throws IOException {
    String peers = addresses();
    train("graph:ring", 40, peers, node -> true, "swap-timeout", "60");
    MoreFiles.deleteRecursively(folder.resolve("node2"), RecursiveDeleteOption.ALLOW_INSECURE);
    List<RunResult> results = train("graph:ring", 45, peers, node -> true, "swap-timeout", "60");
    assertEquals(45, results.get(2).step());
    assertTrue(results.get(2).report().contains(" rounds to rejoin\n"), results.get(2).report());
    assertFalse(results.get(1).report().contains("exchanges:"), results.get(1).report());
  }

  /** One is never started, one sends garbage; the others get on with it. */
  @Test
  void othersDoNotHoldUpANode() throws IOException {
    List<RunResult> results =
        train(
            "graph:complete,algorithm:nna,b:1",
            60,
            addresses(),
            node -> node != 3,
            "swap-timeout",
            "1",
            "nb-local-byz-workers",
            "1",
            "local-attack-ids",
            "2",
            "local-attack",
            "garbage");
    assertEquals(60, results.get(0).step());
    assertTrue(
        results.get(0).evaluation().accuracy().getAsDouble() > 0.7,
        "" + results.get(0).evaluation().accuracy().getAsDouble());
  }

  /** Node 3 of the ring is never started. Its edges used to draw all models to zero. */
  @ParameterizedTest
  @CsvSource({"round", "schedule"})
  @Tag("long")
  void aNodeLetsGoOfANeighbourThatIsGone(String exchange) throws IOException {
    train(
        "graph:ring,algorithm:admm-isvr,exchange:" + exchange,
        20,
        addresses(),
        node -> node != 3,
        "swap-timeout",
        "1");
    CheckpointStore store = new CheckpointStore(folder.resolve("node0"), 3, 1);
    try (Checkpoint last = store.latest().orElseThrow()) {
      assertEquals(8, last.stateUnder("exchange").value("missed0", int[].class)[3]);
    }
    // Node 2 is no neighbour of node 0
    List<String> totals = Files.readAllLines(folder.resolve("node0/workers.csv"));
    assertEquals(List.of("2,0,0,0,0,0,0,0", "3,0,0,20,0,0,0,0"), totals.subList(3, 5));
  }

  @Test
  @Tag("long")
  void preAggregatorsClippingAndRunningAveragesAreThoseOfOneProcess() throws IOException {
    String trainer = "graph:complete,algorithm:robust,b:1";
    String[] more = {
      "experiment", CentredModel.EXPERIMENT, "pre-aggregators", "nnm", "worker-clip", "0.1"
    };
    Training.run(
        run(trainer, 3)
            .experiment(more[1])
            .preAggregators(more[3])
            .option(more[4], more[5])
            .runDir(folder.resolve("one"))
            .build());
    String[] patient =
        ObjectArrays.concat(more, new String[] {"swap-timeout", "120"}, String.class);
    train(trainer, 3, addresses(), node -> true, patient);
    Map<String, float[]> together = RunFiles.vectors(folder.resolve("one"));
    Map<String, float[]> alone = RunFiles.vectors(folder.resolve("node2"));
    assertArrayEquals(together.get("nodes/model2"), alone.get("parameters"));
    assertArrayEquals(together.get("model-state/of2/averages"), alone.get("model-state/averages"));
    assertEquals(4, alone.get("model-state/averages").length);
  }
}
