package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.experiments.privacy.PrivacyBounds;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.outcome.RunOutcome;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivateSitesTest extends ThreePlaces {
  private static final String RUN =
      "--privacy rate:0.3,epsilon:3 --batch-size 10 --worker-momentum 0.5 --local-steps 2 --local-learning-rate 0.5 --until-step 5";

  @Test
  @Tag("gate")
  void aNodeSimulatesWithTheSameBits() throws Exception {
    assertEquals(inProcess("here", RUN), onNode(RUN));
  }

  @Test
  @Tag("gate")
  void realSitesSpendExactlyTheRunsEpsilonAndFollowNoSeed() throws Exception {
    List<?> real = atSites(RUN, " --privacy-budget epsilon:3,delta:1e-5");

    assertEquals(5, real.size());
    assertTrue(printed.out().matches("(?s).* epsilon=(3|2\\.999\\d) .*"), printed::out);
    assertFalse(printed.out().contains("simulated"), printed::out);
    assertTrue(
        metrics("real").stream()
            .allMatch(step -> step.proposals() == 3 && Double.isNaN(step.meanHonestLoss())));
    assertEquals(10, PrivacyLedger.read(dir.resolve("a-home")).gradients());
    assertNotEquals(inProcess("here", RUN), real);
  }

  @ParameterizedTest
  @Tag("gate")
  @CsvSource({"2, false", "3, true"})
  void aSpentSiteGetsTheModelAndEndsOnlyARunThatNeedsIt(int needed, boolean early)
      throws Exception {
    List<Future<Integer>> sites =
        NAMES.stream()
            .map(name ->
                join(
                    name,
                    SPLIT + " --privacy-budget delta:1e-5,epsilon:" + (name.equals("a") ? 2.5 : 3)))
            .toList();
    train(
        RUN
            + " --model jvm-logistic --aggregator average --step-timeout none"
            + served().replace("--min-sites 3", "--min-sites " + needed));
    assertComplete(sites);

    long answers = PrivacyLedger.read(dir.resolve("a-home")).gradients() / 2;
    assertTrue(answers > 0 && answers < 5);
    assertEquals(early ? answers : 5, metrics("real").size());
    assertEquals(
        early, printed.out().contains("too few sites have privacy budget left"), printed::out);
    assertTrue(
        NAMES.stream().allMatch(name -> Files.isDirectory(dir.resolve(name + "-home/model"))));
    RunOutcome outcome = RunOutcome.read(dir.resolve("real"));
    double epsilon = outcome.epsilon().orElseThrow();
    long gradients = early ? 2 * (answers + 1) : 10;
    assertTrue(PrivacyLedger.read(dir.resolve("b-home")).gradients() <= gradients);
    String statement = outcome.privacyStatement().orElseThrow();
    assertTrue(statement.contains("from up to " + gradients + " gradients"), statement);
    assertTrue(statement.startsWith("epsilon " + PrivacyBounds.text(epsilon)), statement);
    assertTrue(outcome.toJson().contains("\"epsilon\": " + epsilon));
    assertTrue(printed.out().contains(" epsilon=" + PrivacyBounds.text(epsilon)), printed::out);
    assertFalse(printed.out().contains("medians of the scores"), printed::out);
    String page = Files.readString(dir.resolve("real/report.html"));
    assertEquals(early, page.contains("Early end: "));
    assertFalse(page.contains("counts once in the median"));
    assertTrue(outcome.warnings().toString().contains("will stop training early"));
    if (early) {
      String raised = SPLIT + " --privacy-budget delta:1e-5,epsilon:5";
      sites = NAMES.stream().map(name -> join(name, raised)).toList();
      train(RUN + " --model jvm-logistic --aggregator average --step-timeout none" + served());
      assertComplete(sites);
      RunOutcome resumed = RunOutcome.read(dir.resolve("real"));
      assertEquals(5, resumed.step());
      assertFalse(resumed.toJson().contains("budget"), resumed::toJson);
    }
  }

  @Test
  void aCrashWouldUndoFewSteps() {
    OptionValues options =
        OptionValues.none()
            .with("sites", "fed")
            .with("schema", "s.json")
            .with("nb-workers", "3")
            .with("aggregator", "average")
            .with("privacy", "rate:0.05,noise:2")
            .with("max-step", "400");
    assertEquals(4, RunConfig.of(options).checkpoint().delta());
    assertEquals(-1, RunConfig.of(options.with("checkpoint-period", "60")).checkpoint().delta());
  }
}
