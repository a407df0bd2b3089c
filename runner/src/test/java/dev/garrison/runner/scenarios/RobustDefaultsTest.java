package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A defence that looks robust under its defaults is so, or is refused. */
class RobustDefaultsTest {
  private static final String RUN =
      "--dataset blobs,features:8,classes:3,clusters:3 --model jvm-logistic --nb-workers 7 --max-step 60 --no-progress --checkpoint-dir - ";
  private static final String ATTACK = " --lr 0.1 --f 1 --nb-real-byz-workers 1 --attack ";

  private static Outcome run(String options) {
    return Runs.run((RUN + options).split(" +"));
  }

  /** Chance is a third, and an average without an attack reaches 0.64. */
  private static void assertLearns(String options) {
    Outcome outcome = run(options);
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.result("top1-X-acc") > 0.55, outcome.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"clipping", "arc"})
  void aClippedAverageOutlastsNan(String stage) {
    assertLearns("--aggregator average --pre-aggregators " + stage + ATTACK + "nan");
  }

  @ParameterizedTest
  @ValueSource(strings = {"trimmed-mean", "median --pre-aggregators nnm", "in-parts,rule:caf"})
  void aChainThatAveragesWithoutFAsksForIt(String chain) {
    Outcome refused = run("--aggregator " + chain);
    assertEquals(2, refused.status());
    assertTrue(refused.err().contains("--f 0 for none"), refused.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"centered-clipping", "scc"})
  void theDefaultRadiusWithstandsReversedGradients(String rule) {
    assertLearns("--aggregator " + rule + ATTACK + "reverse");
    assertTrue(
        run("--aggregator " + rule + ",tau:10" + ATTACK + "reverse").result("top1-X-acc") < 0.55);
  }

  @Test
  void fDefendsPeers() {
    assertLearns("--trainer peer-to-peer,graph:complete" + ATTACK + "random,std:10");
  }

  @ParameterizedTest
  @ValueSource(strings = {"graph:ring", "graph:star", "graph:ring,algorithm:ios"})
  void aGraphThatCannotBearFIsRefused(String trainer) {
    Outcome refused = run("--f 1 --trainer peer-to-peer," + trainer);
    assertEquals(2, refused.status());
    assertTrue(refused.err().contains("graph:complete with at least 4 workers"), refused.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ios",
        "faba",
        "gts",
        "nna",
        "monna",
        "trim",
        "cs-plus",
        "ss-clip",
        "(robust,rule:trimmed-mean)",
        "gossip --pre-aggregators nnm"
      })
  void peersThatAverageWithoutFAskForIt(String algorithm) {
    Outcome refused = run("--trainer peer-to-peer,graph:complete,algorithm:" + algorithm);
    assertEquals(2, refused.status());
    assertTrue(refused.err().contains("--f 0 for none"), refused.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ios --f 0", "ios,b:1", "(ss-clip,tau:1)", "lower-median"})
  void peersThatNeedNoFurtherAnswerTrain(String algorithm) {
    assertLearns("--lr 0.1 --trainer peer-to-peer,graph:complete,algorithm:" + algorithm);
  }

  @Test
  void zeroIsAnAnswerAndTheMedianNeedsNone() {
    assertLearns("--lr 0.1 --aggregator trimmed-mean --f 0");
    assertLearns("--lr 0.1 --aggregator median");
  }
}
