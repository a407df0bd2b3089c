package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.WorkerIds;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.testing.Outcome;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The protocol of many papers: each step samples 10 of 100 clients, of which 20 attack. */
@Tag("gate")
class ClientSamplingTest {
  private static final String RUN =
      "--dataset blobs --model logistic --nb-workers 100 --f 20 --nb-real-byz-workers 20 --participation 10 --lr 0.1 ";

  private static Outcome run(String options) {
    return Runs.run((RUN + "--checkpoint-dir - --attack little " + options).split(" "));
  }

  @Test
  void aSimulationWarnsHowOftenASampleExceedsRoundF() {
    for (String length : List.of("--max-step 5", "--epochs 1")) {
      Outcome outcome = run("--aggregator multi-krum --round-f 2 " + length);
      assertEquals(0, outcome.status(), outcome.err());
      // The hypergeometric probabilities of 0, 1 and 2 attackers are 0.095, 0.268 and 0.318.
      assertTrue(outcome.err().contains("--round-f 2: about 32 % of the samples"), outcome.err());
    }
    Outcome safe = run("--aggregator average --round-f 8 --max-step 1");
    assertEquals(0, safe.status(), safe.err());
    assertFalse(safe.err().contains("of the samples"), safe.err());
  }

  @Test
  void aRuleThatCannotStandTheWorstSampleSuggestsRoundF() {
    Outcome outcome = run("--aggregator multi-krum --max-step 1");
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("with --round-f 3"), outcome.err());
    String recommended = run("--max-step 1").err();
    assertTrue(recommended.contains("with --round-f 4"), recommended);
  }

  @Test
  void attacksCopeWithSamplesThatTheyDominate() {
    for (String attack :
        List.of(
            "little",
            "fang",
            "min-max",
            "mimic",
            "optimal-empire",
            "bulyan-attack",
            "shrink",
            "hidden-label-flip",
            "absent-class",
            "saved-label-flip",
            "anti-cge")) {
      try (Stepper run =
          new Stepper(
              "--dataset blobs --model logistic --nb-workers 12 --f 8 --nb-real-byz-workers 8 --participation 5 --round-f 1 --aggregator krum --attack "
                  + attack)) {
        assertEquals(15, run.start().advance(15).reports.size(), attack);
      }
    }
  }

  /** Indexes an array by worker. */
  @Plugin(name = "by-worker", summary = "has a value for each worker")
  public static final class ByWorker implements Aggregator {
    private final float[] values;

    public ByWorker(
        Cohort cohort,
        WorkerIds ids,
        @Arg(name = "slip", value = "false", help = "sizes it by n") boolean slip) {
      values = new float[slip ? cohort.n() : ids.count()];
    }

    @Override
    public void aggregate(Proposals proposals, float[] out) {
      Arrays.fill(out, values[proposals.worker(proposals.count() - 1)]);
    }
  }

  @Test
  void aRuleLearnsTheRangeOfIdsEvenInsideAnother() {
    String rule = ByWorker.class.getName();
    for (String spec : List.of(rule, "in-parts,rule:" + rule)) {
      Outcome outcome = run("--max-step 3 --aggregator " + spec);
      assertEquals(0, outcome.status(), outcome.err());
    }
    String log = run("--max-step 3 --aggregator " + rule + ",slip:true").err();
    assertTrue(log.contains("ids run up to 99") && log.contains("WorkerIds.count()"), log);
  }
}
