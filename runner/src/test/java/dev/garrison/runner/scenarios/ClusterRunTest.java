package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.common.primitives.Ints;
import dev.garrison.cluster.NodeProcess;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSpec;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.ListeningSockets;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs over real processes on this machine's loopback interface. */
@Tag("process")
@Tag("gate")
class ClusterRunTest {
  private static final List<NodeProcess> SHARED_NODES = new ArrayList<>();
  @TempDir private static Path sharedCredentials;

  @TempDir private Path folder;
  private final List<NodeProcess> nodes = new ArrayList<>();

  @AfterEach
  void endNodes() throws InterruptedException {
    for (NodeProcess node : nodes) {
      node.close();
    }
  }

  @AfterAll
  static void endSharedNodes() throws InterruptedException {
    for (NodeProcess node : SHARED_NODES) {
      node.close();
    }
    SHARED_NODES.clear();
  }

  /** Two nodes under TLS, started once for the tests that leave them running. */
  private static ClusterSpec secured() throws IOException {
    if (SHARED_NODES.isEmpty()) {
      // Free ports first: a cluster's id, which is in the certificates, depends on them.
      int[] ports = FreePorts.take(2);
      CredentialStore store = new CredentialStore(sharedCredentials, cluster(Ints.asList(ports)));
      store.issue(new TaskId("ps", 0));
      for (int i = 0; i < ports.length; i++) {
        SHARED_NODES.add(
            NodeProcess.start(ports[i], Optional.of(store.issue(new TaskId("workers", i)))));
      }
    }
    return cluster(SHARED_NODES.stream().map(NodeProcess::port).toList());
  }

  private static ClusterSpec cluster(List<Integer> ports) {
    return new ClusterSpec(ImmutableMap.of("ps", job(List.of(7000)), "workers", job(ports)));
  }

  private static ImmutableList<HostAndPort> job(List<Integer> ports) {
    return ports.stream()
        .map(port -> HostAndPort.fromParts("127.0.0.1", port))
        .collect(ImmutableList.toImmutableList());
  }

  private NodeProcess start(int port, Optional<Credentials> credentials) throws IOException {
    NodeProcess node = NodeProcess.start(port, credentials);
    nodes.add(node);
    return node;
  }

  private static List<String> words(String command, Path dir, String... more) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of("--checkpoint-dir", dir.toString(), "--no-wait"));
    words.addAll(List.of(more));
    return words;
  }

  @Test
  void healthyWorkersOfAnAsynchronousServerAreNeverMissingAlsoAfterAResume() throws IOException {
    List<String> words =
        words(
            "--dataset blobs --model jvm-logistic --trainer asynchronous --lr 0.001 --aggregator median --staleness-power 1 --nb-workers 7 --max-step 10 --evaluation-delta -1",
            folder,
            "--server",
            secured().canonical(),
            "--credentials",
            sharedCredentials.toString());
    for (int part = 0; part < 2; part++) {
      Outcome outcome = Runs.run(words);
      assertEquals(0, outcome.status(), outcome.err());
      assertFalse(
          outcome.out().lines().anyMatch(line -> line.startsWith("workers:")), outcome.out());
    }
    assertEquals(
        20 * 4,
        Files.readAllLines(folder.resolve("workers.csv")).stream()
            .skip(1)
            .mapToInt(row -> Integer.parseInt(row.split(",", -1)[1]))
            .sum());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--experiment digits,model:mlp --aggregator multi-krum --nb-decl-byz-workers 1"
            + " --nb-real-byz-workers 1 --attack stale,lag:3 --worker-momentum 0.9"
            + " --optimizer adam",
        "--experiment digits,model:mlp --aggregator fltrust --nb-decl-byz-workers 1 --codec bfloat16",
        "--experiment digits,model:mlp --aggregator majority-vote,tie:zero"
            + " --optimizer signum,weight-decay:0.1 --codec sign"
            + " --nb-decl-byz-workers 2 --nb-real-byz-workers 2 --attack sign-vote-break",
        "--experiment digits,model:torchnet,batch-size:2 --aggregator majority-vote,tie:random"
            + " --optimizer distsgd,reduce:sum --codec sign,zero:silent"
            + " --nb-decl-byz-workers 2 --nb-real-byz-workers 1 --attack slow,delay:0.01",
        "--experiment digits,model:mlp,partition:(dirichlet,alpha:0.5) --aggregator average"
            + " --local-steps 3 --local-learning-rate fixed,initial-rate:0.05 --participation 0.6"
            + " --weights examples --worker-momentum 0.5 --nb-real-byz-workers 1 --attack little",
        "--experiment digits,model:cnn-norm --aggregator multi-krum"
            + " --nb-decl-byz-workers 2 --nb-real-byz-workers 2 --attack false-averages",
        "--experiment blobs --aggregator median --class-weights balanced --validation-share 0.1"
            + " --l1-regularize 100 --early-stopping 2 --validation-delta 1 --keep-best",
        "--experiment blobs --aggregator zeno --f 4 --nb-real-byz-workers 4 --attack sign-flip",
        "--experiment blobs --aggregator median --f 2 --nb-real-byz-workers 2 --attack little"
            + " --worker-momentum 0.9 --look-ahead always --flush-momentum --participation 0.8"
            + " --checkpoint-delta 7",
        "--experiment blobs --partition dirichlet,alpha:0.3 --aggregator median --class-weights soft"
      })
  @QuickCases({1, 3, 5, 8, 9})
  void hasTheBitsOfOneProcess(String defence) throws IOException {
    String command =
        defence
            + " --nb-workers 7"
            + " --learning-rate-args initial-rate:0.01"
            + " --max-step 20 --seed 5 --no-progress --evaluation-period -1 --summary-dir -";
    Path here = folder.resolve("here");
    Outcome alone = Runs.run(words(command, here));
    assertEquals(0, alone.status(), alone.err());

    Path there = folder.resolve("there");
    Outcome spread =
        Runs.run(
            words(
                command,
                there,
                "--step-timeout",
                "60",
                "--server",
                secured().canonical(),
                "--credentials",
                sharedCredentials.toString()));
    assertEquals(0, spread.status(), spread.err());

    Map<String, float[]> expected = RunFiles.vectors(here);
    Map<String, float[]> actual = RunFiles.vectors(there);
    assertEquals(expected.keySet(), actual.keySet());
    expected.forEach((name, values) -> assertArrayEquals(values, actual.get(name), name));
    assertFalse(spread.out().lines().anyMatch(line -> line.startsWith("workers:")), spread.out());
  }

  @Test
  void proposalsMayTravelAsDatagrams() throws IOException {
    Path dir = folder.resolve("run");
    Outcome outcome =
        Runs.run(
            words(
                "--experiment logreg --aggregator median --nb-workers 5 --nb-decl-byz-workers 1"
                    + " --learning-rate-args initial-rate:0.1 --max-step 50 --no-progress"
                    + " --insecure --udp 3 --udp-rate 1000000 --udp-fill previous --step-timeout 60",
                dir,
                "--server",
                cluster(List.of(start(0, Optional.empty()).port())).canonical()));
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(50, outcome.result("step"));
    List<String> workers = Files.readAllLines(dir.resolve("workers.csv"));
    // Four datagrams hold so small a model
    assertTrue(workers.get(3).matches("2,50,0,0,0,\\d+,200,\\d+"), workers.get(3));
    assertTrue(workers.get(4).endsWith(",0,0"), workers.get(4));
    assertTrue(Files.readString(dir.resolve("run.json")).contains("\"udp-fill\": \"previous\""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--aggregator median --worker-momentum 0.9",
        "--aggregator majority-vote --optimizer signum --codec sign"
      })
  @Tag("long")
  void goesOnWithoutANodeThatWasKilledAndTakesItBack(String defence) throws Exception {
    List<Integer> ports = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      ports.add(start(0, Optional.empty()).port());
    }
    Path dir = folder.resolve("run");
    try (RunningProgram runner =
        Runs.start(
            words(
                defence
                    + " --experiment logreg --nb-workers 6 --nb-decl-byz-workers 1"
                    + " --learning-rate-args initial-rate:0.01 --max-step 0"
                    + " --trace --no-progress --insecure --step-timeout 60",
                dir,
                "--server",
                cluster(ports).canonical()))) {
      runner.await("step 30:");
      nodes.get(1).kill();
      String lost = runner.await("lost, and with it workers 1, 4");
      assertFalse(lost.contains("encrypt"), lost);
      assertTrue(lost.contains("workers:1 at 127.0.0.1:" + ports.get(1)), lost);
      runner.await("step ");
      start(ports.get(1), Optional.empty());
      runner.await("workers:1 at 127.0.0.1:" + ports.get(1) + ": back");
      for (int i = 0; i < 30; i++) {
        runner.await("step ");
      }
      runner.terminate();
      assertEquals(0, runner.status(), runner.text());
      assertTrue(runner.text().contains("result: step="), runner.text());
      assertFalse(runner.text().contains("is skipped"), runner.text());
      assertFalse(runner.text().contains("drifted"), runner.text());
      assertEquals(
          1, runner.text().lines().filter(line -> line.contains(": lost")).count(), runner.text());
    }

    List<String[]> workers =
        Files.readAllLines(dir.resolve("workers.csv")).stream()
            .skip(1)
            .map(line -> line.split(","))
            .toList();
    for (int id = 0; id < 6; id++) {
      boolean killed = id == 1 || id == 4;
      assertEquals(killed, Long.parseLong(workers.get(id)[3]) > 0, "missing, worker " + id);
      assertTrue(Long.parseLong(workers.get(id)[1]) > 30, "on time, worker " + id);
    }
  }

  @Test
  @Tag("long")
  void theParameterServerListensOnNothing() throws Exception {
    assumeTrue(ListeningSockets.areKnown(), "only Linux says who listens");
    NodeProcess node = start(0, Optional.empty());
    try (RunningProgram runner =
        Runs.start(
            words(
                "--experiment logreg --lr 0.001 --aggregator median --nb-workers 3 --max-step 0 --trace"
                    + " --no-progress --insecure --udp 1",
                folder.resolve("run"),
                "--server",
                cluster(List.of(node.port())).canonical()))) {
      runner.await("step 10:");
      assertEquals(Set.of(node.port()), ListeningSockets.of(node.pid()));
      assertEquals(Set.of(), ListeningSockets.of(runner.pid()));
      runner.terminate();
      assertEquals(0, runner.status(), runner.text());
    }
  }

  @Test
  @Tag("long")
  void evaluatesOnTheEvaluationNodeUntilThatIsGone() throws Exception {
    int worker = start(0, Optional.empty()).port();
    NodeProcess evaluator = start(0, Optional.empty());
    ClusterSpec spec =
        new ClusterSpec(
            ImmutableMap.of(
                "ps", job(List.of(7000)),
                "workers", job(List.of(worker)),
                "eval", job(List.of(evaluator.port()))));
    String command =
        "--experiment logreg --lr 0.001 --aggregator average --nb-workers 3 --max-step %d --no-progress"
            + " --evaluation-delta 5 --evaluation-period -1 --summary-dir - --step-timeout 60";
    Path here = folder.resolve("here");
    Path there = folder.resolve("there");
    Runs.run(words(command.formatted(10), here));
    String[] spread =
        words(command.formatted(10), there, "--insecure", "--server", spec.canonical())
            .toArray(String[]::new);

    Outcome outcome = Runs.run(spread);
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("eval:0 at 127.0.0.1:" + evaluator.port() + ": ready"));
    assertFalse(outcome.err().contains("evaluating here"), outcome.err());
    // A node sends only accuracy and loss; the server adds the other scores at the last step
    List<String> expected = new ArrayList<>(evaluations(here));
    expected.subList(0, 2).replaceAll(line -> line.replaceFirst("\tbaseline-.*", ""));
    assertEquals(expected, evaluations(there));
    assertEquals(-1, Files.mismatch(here.resolve("classes.json"), there.resolve("classes.json")));

    evaluator.kill();
    StopSignal stop = new StopSignal();
    stop.ask();
    outcome = Runs.run(stop, spread);
    assertEquals(143, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("evaluating here from now on"), outcome.err());
  }

  @Test
  void refusesAnEvaluationNodeItMayNotDialBeforeAnythingIsWritten() throws Exception {
    ClusterSpec spec =
        new ClusterSpec(
            ImmutableMap.of(
                "ps",
                job(List.of(7000)),
                "workers",
                job(List.of(start(0, Optional.empty()).port())),
                "eval",
                ImmutableList.of(HostAndPort.fromParts("192.0.2.1", 7000))));
    Path dir = folder.resolve("refused");
    String command =
        "--experiment logreg --lr 0.001 --aggregator average --nb-workers 1 --max-step 1";
    Outcome outcome = Runs.run(words(command, dir, "--insecure", "--server", spec.canonical()));
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("192.0.2.1"), outcome.err());
    assertFalse(Files.exists(dir));
  }

  /** Without the time of day. */
  private static List<String> evaluations(Path dir) throws IOException {
    return Files.readAllLines(dir.resolve("eval")).stream()
        .map(line -> line.substring(line.indexOf('\t')))
        .toList();
  }

  @Test
  void waitsForNodesAndStillStopsInOrder() throws Exception {
    int nobody = FreePorts.take(1)[0];
    Path dir = folder.resolve("run");
    try (RunningProgram runner =
        Runs.start(
            words(
                "--experiment logreg --lr 0.001 --aggregator average --nb-workers 2 --insecure --no-progress",
                dir,
                "--server",
                cluster(List.of(nobody)).canonical()))) {
      runner.await("workers:0 at 127.0.0.1:" + nobody + ": not reached");
      assertFalse(Files.exists(dir), "nothing is written before there is somebody to train with");
      runner.terminate();
      assertEquals(143, runner.status(), runner.text());
    }
    assertTrue(Files.exists(dir.resolve("model.ckpt-0.index")));
  }

  @Test
  void aRunThatEveryNodeRefusesEndsWithOneLine() throws Exception {
    int port = start(0, Optional.empty()).port();
    Path dir = folder.resolve("run");
    Outcome outcome =
        Runs.run(
            words(
                "--experiment logreg --lr 0.001 --aggregator average --nb-workers 2 --nb-real-byz-workers 1"
                    + " --insecure --no-progress --attack "
                    + OnlyHere.class.getName(),
                dir,
                "--server",
                cluster(List.of(port)).canonical()));
    assertEquals(2, outcome.status(), outcome.err());
    String error =
        outcome.err().lines().filter(line -> line.startsWith("error: ")).findFirst().orElseThrow();
    assertTrue(
        error.startsWith("error: --server: workers:0 at 127.0.0.1:" + port + ": refuses: "), error);
    assertFalse(Files.exists(dir));
  }

  @Test
  @Tag("long")
  void nodesFollowTheServersChoiceOfKernels() throws IOException {
    hasTheBitsOfOneProcess("--experiment digits --aggregator average --onednn auto");
  }

  @Test
  @Tag("long")
  void nodesUseLargeTilesAndFlushTheirMomentum() throws IOException {
    hasTheBitsOfOneProcess(
        "--experiment digits --model cnnet --batch-size 4 --aggregator average --onednn large-tiles --worker-momentum 0.01 --flush-momentum --codec sign --evaluation-delta -1");
  }
}
