package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.UserException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What all four trainers have in common. */
class SharedPartsTest {
  private static final String RUN =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --batch-size 4 --nb-workers 7 --lr 0.5 ";
  private static final String SERVER = "--aggregator median";
  private static final String ASYNCHRONOUS =
      "--trainer asynchronous --buffer 5 --aggregator median";
  private static final String REPLICAS = "--trainer replicated-servers --aggregator median";
  private static final String PEERS = "--trainer peer-to-peer,graph:complete,algorithm:robust";

  /** Models have entries below 1, and take a few steps that round differently. */
  private static final float ROUNDING = 1e-5f;

  static List<String> trainers() {
    return List.of(SERVER, ASYNCHRONOUS, REPLICAS, PEERS);
  }

  private static String refusal(String options) {
    return assertThrows(UserException.class, () -> new Stepper(RUN + options)).getMessage();
  }

  private static String warnings(String options) {
    try (Stepper run = new Stepper(RUN + options)) {
      return String.join("\n", run.trainer.warnings());
    }
  }

  private static void assertSays(String expected, String said) {
    assertTrue(said.contains(expected), said);
  }

  private static double firstStep(String options) {
    try (Stepper run = new Stepper(RUN + options)) {
      return Math.sqrt(Vectors.squaredDistance(run.start().model(), run.advance(1).model()));
    }
  }

  @ParameterizedTest
  @MethodSource("trainers")
  void attacksAreCheckedAlike(String trainer) {
    String noisy = trainer + " --attack noise --nb-real-byz-workers 1";

    assertSays("unknown attack", refusal(trainer + " --attack nois --nb-real-byz-workers 1"));
    assertSays(
        "reverse is not local",
        refusal(trainer + " --local-attack reverse --nb-local-byz-workers 1"));
    assertSays("more liars (1) than the rule is told to withstand (--f 0)", warnings(noisy));
    assertEquals("", warnings(noisy + " --f 1"));
  }

  /** Krum takes one worker's row; peers whose models start equal all take the same. */
  @ParameterizedTest
  @MethodSource("trainers")
  void aClippedGradientHasTheGivenNorm(String trainer) {
    String krum = trainer.replace("median", "krum").replace("robust", "(robust,rule:krum)");
    assertEquals(0.5 * 0.01, firstStep(krum + " --worker-clip 0.01"), ROUNDING);
  }

  /** With f = 0, every row becomes the mean of all. */
  @ParameterizedTest
  @MethodSource("trainers")
  void mixingAllRowsTurnsAMedianIntoAMean(String trainer) {
    assertArrayEquals(
        Stepper.train(RUN + trainer.replace("median", "average").replace("robust", "gossip"), 3),
        Stepper.train(RUN + trainer + " --f 0 --pre-aggregators nnm", 3),
        ROUNDING);
  }

  /** Both parts commute with translations, so a complete graph is a server. */
  @ParameterizedTest
  @ValueSource(strings = {"robust", "learn"})
  void peersTellTheirPreAggregatorsTheBound(String algorithm) {
    String more = " --f 2 --pre-aggregators nnm";
    assertArrayEquals(
        Stepper.train(RUN + SERVER + more, 3),
        Stepper.train(RUN + PEERS.replace("robust", algorithm) + more, 3),
        ROUNDING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nan", "constant,value:3e38"})
  void hostileModelsDoNotPassAPeersPreAggregators(String attack) {
    double length =
        firstStep(
            PEERS
                + " --f 2 --pre-aggregators arc nnm --worker-clip 1 --nb-real-byz-workers 2 --attack "
                + attack);
    // Honest models move by at most 0.5, so they are at most 1 apart
    assertTrue(length > 0 && length < 1.5, "" + length);
  }

  @Test
  void clippingBeforeGossipIsSelfCentredClipping() {
    String ring = RUN + "--nb-real-byz-workers 1 --attack reverse --trainer peer-to-peer";
    assertArrayEquals(
        Stepper.train(ring + ",algorithm:(ss-clip,tau:0.1)", 3),
        Stepper.train(ring + " --pre-aggregators clipping,threshold:0.1", 3),
        ROUNDING);
  }

  /** With f = 0, every replica hears all workers. */
  @ParameterizedTest
  @ValueSource(
      strings = {"lasa", "fltrust --trusted-examples 9", "fldetector", "monna --trusted-workers 2"})
  void replicatedServersGiveARuleWhatOneServerDoes(String rule) {
    String command = RUN + "--aggregator " + rule;
    assertArrayEquals(
        Stepper.train(command, 3),
        Stepper.train(command + " --trainer replicated-servers", 3),
        ROUNDING);
  }

  @Test
  void peersGiveLasaTheLayers() {
    String command = RUN + PEERS.replace("robust", "(learn,rule:lasa,agree:false)");
    assertArrayEquals(
        Stepper.train(RUN + "--aggregator lasa", 3), Stepper.train(command, 3), ROUNDING);
    assertTrue(firstStep(PEERS.replace("robust", "(robust,rule:lasa)")) > 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        REPLICAS + " --pre-aggregators reputation server-momentum bucketing",
        "--trainer peer-to-peer,graph:complete,algorithm:(robust,rule:scc) --pre-aggregators arc bucketing"
      })
  void preAggregatorsResumeToTheBit(String options) {
    Stepper.assertResumes(RUN + options + " --f 1 --nb-real-byz-workers 1 --attack little");
  }

  @Test
  void replicatedServersSkipAStepWithTooFewGradients() {
    try (Stepper run =
        new Stepper(RUN + REPLICAS + " --f 2 --nb-real-byz-workers 3 --attack silent")) {
      assertArrayEquals(run.start().model(), run.advance(1).model());
      assertTrue(run.reports.get(0).skipped());
    }
  }

  @Test
  void fltrustClipsItsReferenceAsWorkersDo() {
    double length = firstStep("--aggregator fltrust --worker-clip 0.01");
    assertTrue(length > 0 && length <= 0.5 * 0.01, "" + length);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--aggregator monna --trusted-workers 0 --participation 5 | monna: needs its trusted worker at every step, but --participation draws 5 of the 7",
        "--aggregator monna --trusted-workers 0 --trainer asynchronous | but --buffer takes",
        "--aggregator krum --f 2 --trainer replicated-servers | got n=5, f=2; a server waits for only 5 of the 7 workers",
        REPLICAS + " --pre-aggregators kardam | kardam must know the model behind each gradient",
        PEERS + " --pre-aggregators reputation | reputation follows a server",
        "--trainer peer-to-peer --pre-aggregators bucketing | they merge models",
        "--trainer peer-to-peer,exchange:random --pre-aggregators nnm --f 0 | take exchange:round",
        "--trainer peer-to-peer,algorithm:mozi --pre-aggregators nnm --f 0 | take algorithm:robust",
        "--trainer peer-to-peer,algorithm:(robust,rule:fltrust) | not available here"
      })
  void aRefusalNamesItsCause(String options, String message) {
    assertSays(message, refusal(options));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--aggregator fldetector --participation 5 | it may suspect those that were absent",
        "--trainer replicated-servers,lying:2,attack:reverse --aggregator median | lying:2 is more than the f:1",
        REPLICAS + " --attack slow --nb-real-byz-workers 1 | delay is ignored",
        PEERS + " --attack false-averages --nb-real-byz-workers 1 | harms nobody",
        PEERS + ",b:1 --attack noise --nb-real-byz-workers 2 | more Byzantine neighbours than b:1"
      })
  void aDoubtfulRunIsWarned(String options, String message) {
    assertSays(message, warnings(options));
  }
}
