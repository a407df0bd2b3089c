package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs without a server. */
@Tag("gate")
class PeerToPeerTest {
  @TempDir private Path folder;

  private Outcome run(String dir, String trainer, String more) {
    return run("digits", dir, trainer, more);
  }

  /**
   * For tests that ask for no accuracy: evaluating each peer on images would take most of their
   * time.
   */
  private Outcome runSmall(String dir, String trainer, String more) {
    return run("blobs,features:4", dir, trainer, more);
  }

  private Outcome run(String data, String dir, String trainer, String more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                ("--experiment "
                        + data
                        + ",model:logistic --seed 4 --no-progress --evaluation-delta -1"
                        + " --checkpoint-dir "
                        + folder.resolve(dir))
                    .split(" ")));
    words.addAll(List.of("--trainer", "peer-to-peer," + trainer));
    words.addAll(List.of(more.split(" ")));
    return Runs.run(words);
  }

  private Map<String, float[]> vectors(String dir) throws IOException {
    return RunFiles.vectors(folder.resolve(dir));
  }

  private static final String EIGHT =
      "--nb-workers 8 --learning-rate-args initial-rate:0.1 --worker-momentum 0.5";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gossip",
        "stale-gossip",
        "stale-gossip,exchange:schedule",
        "(robust,rule:(centered-clipping,tau:0.01))",
        "pdmm-isvr",
        "admm-isvr,exchange:schedule",
        "pdmm-isvr,exchange:random,interval:2,pace:3=5",
        "gossip,exchange:random,pace:3=5"
      })
  @QuickCases({4, 7})
  void goesOnToTheBit(String algorithm) throws IOException {
    assertResumesToTheBit(
        algorithm, EIGHT + " --local-steps 2 --local-learning-rate fixed,initial-rate:0.1");
  }

  /** Node 3 finds no step in the first round after the resume. */
  @ParameterizedTest
  @ValueSource(strings = {"mozi", "(mozi,trial-rate:0.1)", "learn"})
  @QuickCases({2, 3})
  void aSlowNodeKeepsNoStepThatACheckpointLacks(String algorithm) throws IOException {
    assertResumesToTheBit(algorithm + ",pace:3=3", EIGHT);
  }

  /** With α = 1 nobody mixes, so only its own step can move a node. */
  @ParameterizedTest
  @ValueSource(strings = {"0", "0.1"})
  @Tag("long")
  void aSlowNodeMakesEachStepOnce(String trialRate) throws IOException {
    String trainer = "pace:3=3,algorithm:(mozi,alpha:1,trial-rate:" + trialRate + ")";
    List<float[]> after = new ArrayList<>();
    for (int rounds : new int[] {3, 5, 6}) {
      run("run" + rounds, trainer, EIGHT + " --max-step " + rounds);
      after.add(vectors("run" + rounds).get("nodes/model3"));
    }
    assertArrayEquals(after.get(0), after.get(1));
    assertFalse(Arrays.equals(after.get(1), after.get(2)));
  }

  private void assertResumesToTheBit(String algorithm, String eight) throws IOException {
    String trainer = "graph:double-ring,algorithm:" + algorithm;
    Outcome whole = runSmall("whole", trainer, eight + " --max-step 9");
    assertEquals(0, whole.status(), whole.err());
    runSmall("parts", trainer, eight + " --until-step 4");
    Outcome rest = runSmall("parts", trainer, eight + " --until-step 9");
    assertEquals(0, rest.status(), rest.err());
    Map<String, float[]> expected = vectors("whole");
    Map<String, float[]> there = vectors("parts");
    assertEquals(expected.keySet(), there.keySet());
    expected.forEach((name, values) -> assertArrayEquals(values, there.get(name), name));
  }

  @Test
  void everyNodesModelIsEvaluated() throws IOException {
    Outcome outcome = runSmall("run", "graph:ring", EIGHT + " --max-step 30");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains("nodes: accuracy 0."), outcome.out());
    List<String> nodes = Files.readAllLines(folder.resolve("run").resolve("nodes.csv"));
    assertEquals("node,loss,accuracy", nodes.get(0));
    assertEquals(9, nodes.size());
  }

  /** Two of twelve lie to their neighbours: averaging breaks, and robust rules do not notice. */
  @ParameterizedTest
  @ValueSource(strings = {"sign-flip", "dissensus,epsilon:2", "spectral"})
  @QuickCases(2)
  void robustRulesStandLiars(String attack) {
    String liars =
        "--nb-workers 12 --nb-decl-byz-workers 2 --nb-real-byz-workers 2"
            + " --learning-rate-args initial-rate:0.1 --max-step 100 --attack "
            + attack;
    Outcome ios = run("ios", "graph:two-castle,algorithm:ios", liars);
    assertEquals(0, ios.status(), ios.err());
    Outcome gossip = run("gossip", "graph:two-castle,algorithm:gossip", liars);
    assertTrue(
        gossip.status() == 3 || gossip.result("top1-X-acc") < ios.result("top1-X-acc") - 0.1,
        ios.out() + gossip.out());
  }

  /** Two of eight nodes are faulty: the results are about the other six, by their own numbers. */
  @Test
  void faultyNodesDoNotCount() throws IOException {
    String faulty =
        EIGHT
            + " --max-step 5 --nb-decl-byz-workers 2 --nb-real-byz-workers 2 --byzantine-ids 1,4"
            + " --attack ";
    Outcome noise = runSmall("noise", "graph:complete,algorithm:gossip", faulty + "noise,std:10");
    assertEquals(0, noise.status(), noise.err());
    assertEquals(List.of("0", "2", "3", "5", "6", "7"), column("noise", "nodes.csv", 0));

    Outcome silent = runSmall("silent", "graph:complete,algorithm:gossip", faulty + "silent");
    assertEquals(0, silent.status(), silent.err());
    assertEquals(
        List.of("0", "5", "0", "0", "5", "0", "0", "0"), column("silent", "workers.csv", 3));
    runSmall("clean", "graph:complete", EIGHT + " --max-step 5");
    assertNotEquals(
        vectors("clean").get("nodes/model0")[9], vectors("silent").get("nodes/model0")[9]);
  }

  /** Krum needs seven of eight models for two liars; six are heard, so everybody trains alone. */
  @Test
  void aNodeThatHearsTooFewForItsRuleKeepsItsModel() throws IOException {
    String silent =
        EIGHT
            + " --max-step 5 --nb-decl-byz-workers 2 --nb-real-byz-workers 2 --byzantine-ids 1,4"
            + " --attack silent";
    Outcome krum = runSmall("krum", "graph:complete,algorithm:(robust,rule:krum)", silent);
    assertEquals(0, krum.status(), krum.err());
    assertNotEquals(vectors("krum").get("nodes/model0")[9], vectors("krum").get("nodes/model2")[9]);
  }

  @Test
  void theLogHasEveryNodeAtEveryEvaluationAlsoAfterAStop() throws IOException {
    String command =
        "--experiment blobs,features:4,model:logistic,partition:holdout --trainer peer-to-peer --nb-workers 4 --nb-real-byz-workers 1"
            + " --byzantine-ids 3 --attack silent --lr 0.001 --evaluation-delta 2 --evaluation-period -1 --evaluation-wait --no-progress --until-step ";
    for (int until : new int[] {4, 5}) {
      Outcome outcome =
          Runs.run(
              RunFiles.words(
                  command + until, "--checkpoint-dir", folder.resolve("run").toString()));
      assertEquals(0, outcome.status(), outcome.err());
    }
    assertEquals("222444555", String.join("", column("run", "node-log.csv", 0)));
    // Nodes 0 and 2 are the neighbours of the silent one
    assertEquals("202202101", String.join("", column("run", "node-log.csv", 11)));
    // The log rounds its scores to floats
    assertEquals(
        Lists.transform(column("run", "nodes.csv", 2), Float::valueOf),
        Lists.transform(column("run", "node-log.csv", 8).subList(6, 9), Float::valueOf));
    assertFalse(column("run", "node-log.csv", 6).contains(""));
    assertNotEquals(column("run", "node-log.csv", 3), column("run", "node-log.csv", 5));
  }

  /** Without liars, nodes that know their b leave nobody out. */
  @Test
  void nodesCanBeToldTheirOwnB() throws IOException {
    String more = EIGHT + " --nb-decl-byz-workers 2 --max-step 3";
    runSmall("known", "graph:complete,algorithm:ios,known-b:true", more);
    runSmall("none", "graph:complete,algorithm:ios,b:0", more);
    runSmall("declared", "graph:complete,algorithm:ios", more);
    assertArrayEquals(vectors("none").get("nodes/model0"), vectors("known").get("nodes/model0"));
    assertFalse(
        Arrays.equals(
            vectors("none").get("nodes/model0"), vectors("declared").get("nodes/model0")));
  }

  private List<String> column(String dir, String file, int number) throws IOException {
    return Files.readAllLines(folder.resolve(dir).resolve(file)).stream()
        .skip(1)
        .map(line -> line.split(",")[number])
        .toList();
  }

  @Test
  void aGraphThatIsTooThinForTheLiarsIsNamed() {
    Outcome outcome =
        runSmall(
            "thin",
            "graph:double-ring,algorithm:ios",
            EIGHT + " --nb-decl-byz-workers 2 --max-step 1");
    assertTrue(
        outcome.err().contains("8 of 8 honest nodes stand fewer Byzantine neighbours"),
        outcome.err());
  }

  @Test
  void mistakesAreNamed() {
    assertError(
        "graph:star,algorithm:(robust,rule:krum)",
        EIGHT,
        "needs more neighbours than the 1 of node 1");
    assertError(
        "graph:complete,pace:1=3",
        EIGHT + " --nb-real-byz-workers 1 --byzantine-ids 1 --attack silent",
        "pace: node 1 is attacked");
    assertError("graph:ring", EIGHT + " --step-timeout 1", "--step-timeout: has no meaning");
    assertError("graph:ring,algorithm:pdmm-isvr", EIGHT, "--local-steps: with this algorithm");
    assertError(
        "graph:double-ring,algorithm:nna,exchange:random",
        EIGHT + " --f 0",
        "nna compares a node's");
    assertError("pytorch-seed:1", EIGHT, "pytorch-seed: goes with a spread above 0");
    assertError("graph:ring,interval:3", EIGHT, "interval: goes with exchange:random");
    assertError("graph:ring,pace:8=2", EIGHT, "pace: expected nodes from 0 to 7");
    assertError(
        "graph:ring,algorithm:ss-clip,tua:1", EIGHT + " --f 0", "write algorithm:(ss-clip,tua:1)");
    assertError("graph:ring", EIGHT + " --nb-real-byz-workers 1 --attack slow", "take silent");
    assertError("graph:star,algorithm:nna,b:1", EIGHT, "b: nna does not stand 1 Byzantine");
    assertError("graph:torus", EIGHT, "torus: 3 rows need a multiple");
    assertError(
        "graph:ring",
        EIGHT + " --aggregator median",
        "--aggregator: has no meaning with --trainer");
    assertError(
        "graph:star",
        EIGHT + " --nb-real-byz-workers 1 --byzantine-ids 0 --attack nan",
        "the honest part of the graph is not connected");
  }

  private void assertError(String trainer, String more, String expected) {
    Outcome outcome = run("refused", trainer, more + " --max-step 1");
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains(expected), outcome.err());
  }

  @ParameterizedTest
  @CsvSource({
    "(holdout;share:0;of:(replayed;of:(class-groups;examples:64))), 2",
    "(class-groups;examples:64), 6"
  })
  void replayedShardsGiveTheSameBatchesInEveryEpoch(String partition, int losses)
      throws IOException {
    Outcome outcome =
        run(
            "run",
            "graph:ring",
            "--nb-workers 3 --learning-rate 1e-30 --max-step 6 --experiment-args partition:"
                + partition.replace(';', ','));
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(losses, Set.copyOf(column("run", "metrics.csv", 2)).size());
  }

  @ParameterizedTest
  @CsvSource({
    "learn, bfloat16, take float32",
    "learn, rand-k, take float32",
    "mozi, top-k, take float32",
    "pdmm-isvr, rand-k --local-steps 2 --local-learning-rate fixed --nb-real-byz-workers 1 --attack echo, lies of colluding",
    "trim, top-k --f 0, take rand-k",
    "'(robust,rule:median)', top-k, take rand-k"
  })
  void aCodecThatWouldNotActIsRefused(String algorithm, String codec, String reason) {
    Outcome outcome =
        run(
            "run",
            "graph:complete,algorithm:" + algorithm,
            EIGHT + " --max-step 1 --codec " + codec);
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains(reason), outcome.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"consecutive", "replayed"})
  void examplesThatAnInnerPartitionHoldsOutAreValidatedOn(String outer) throws IOException {
    Outcome outcome =
        runSmall(
            "run",
            "graph:ring",
            "--nb-workers 3 --max-step 1 --partition " + outer + ",of:(holdout,share:0.1)");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(Files.readString(folder.resolve("run/eval")).contains(EvaluationLine.VALIDATION));
  }

  @Test
  @Tag("long")
  void aRobustRuleStandsLiarsWithATenthOfTheBytes() {
    String liars =
        EIGHT
            + " --nb-decl-byz-workers 2 --nb-real-byz-workers 2 --attack neighbours-noise --max-step 150 --codec rand-k";
    assertTrue(run("nna", "graph:complete,algorithm:nna", liars).result("top1-X-acc") > 0.65);
    assertTrue(run("gossip", "graph:complete,algorithm:gossip", liars).result("top1-X-acc") < 0.3);
  }
}
