package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.trainers.parts.DatagramLoss;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecommendedRunsTest {
  private static final String BLOBS =
      "--dataset blobs --model jvm-logistic --nb-workers 5 --f 1 --evaluation-delta -1 ";
  private static final String DIGITS =
      "--dataset digits --model jvm-logistic --nb-workers 7 --f 1 --evaluation-delta -1 ";

  @TempDir private Path folder;

  private Outcome attempt(String options, String dir) {
    List<String> words = new ArrayList<>(Splitter.on(' ').omitEmptyStrings().splitToList(options));
    words.addAll(
        List.of(
            "--no-progress",
            "--checkpoint-dir",
            dir.equals("-") ? dir : folder.resolve(dir).toString()));
    return Runs.run(words);
  }

  private Outcome train(String options, String dir) {
    Outcome outcome = attempt(options, dir);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static String chosen(Outcome outcome) {
    return outcome.out().lines().findFirst().orElseThrow().substring("chosen:".length());
  }

  private String checksum(String options, String dir) throws IOException {
    train(options, dir);
    return checksum(dir);
  }

  private String checksum(String dir) throws IOException {
    List<String> all = new ArrayList<>();
    MetricsFile.read(
        folder.resolve(dir).resolve("metrics.csv"), row -> all.add(String.valueOf(row.checksum())));
    return Iterables.getLast(all);
  }

  @Test
  void theFittedRateAllowsForAGivenDecay() {
    Outcome outcome = train(BLOBS + "--optimizer sgdw,weight-decay:0.6 --max-step 10", "-");
    assertTrue(chosen(outcome).contains("initial-rate:1.6,"), outcome.out());
  }

  @ParameterizedTest
  @QuickCases({1, 11})
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --seed 1 | --pre-aggregators clipping,threshold:0.23 winsorize --aggregator caf --worker-momentum 0.9 --look-ahead auto --optimizer sgdw,weight-decay:0.0012,undecayed:10 --learning-rate polynomial,initial-rate:7.7,end-rate:0,decay-step:60 | class-weights
          --partition dirichlet,alpha:5 | --class-weights soft | offset
          --partition dirichlet,alpha:0.2 | --class-weights soft | warn
          --partition dirichlet,alpha:5 --logit-offset | --class-weights balanced-training | weights soft
          --partition dirichlet,alpha:5 --class-weights none | caf | balanced
          --validation-share 0.1 | caf | balanced
          --pre-aggregators nnm --worker-momentum 0.5 | --worker-clip 1 | winsorize
          --lr fixed,initial-rate:0.3 | --worker-momentum 0.9 | polynomial
          --local-steps 3 | --aggregator anchored,clamp:false,tempered:true --local-learning-rate 1.7 --learning-rate trapezoid, | momentum
          --participation 4 | --worker-momentum 0.83 | warn
          --weights examples | trimmed-mean | winsorize
          --codec top-k,ratio:0.1 | no defence is known to be safe | pre-aggregators
          --codec rand-k,ratio:0.04 | initial-rate:5.1, | warn
          --codec sign | majority-vote | winsorize
          --optimizer adam,opt-epsilon:1e-8 | has a momentum of its own | worker-momentum
          --optimizer momentum | initial-rate:0.1, | worker-momentum
          --audit 0.1 | workers keep no momentum | worker-momentum
          --trainer asynchronous,fair:true | winsorize | warn
          --trainer replicated-servers | winsorize | warn
          --privacy rate:0.05,epsilon:8 --batch-size 64 --partition dirichlet,alpha:5 | rules out class weights | worker-clip
          """)
  @Tag("gate")
  void theRecipeFitsTheRunAndItsPrintedOptionsRepeatIt(String options, String said, String absent) {
    String command = DIGITS + options + " --max-step 60";
    Outcome outcome = train(command, "-");
    assertTrue((outcome.out() + outcome.err()).contains(said), outcome.out() + outcome.err());
    assertFalse((chosen(outcome) + outcome.err()).contains(absent), outcome.out() + outcome.err());
    // A constant answer scores 0.1
    assertTrue(outcome.result("top1-X-acc") > 0.5, outcome.out());
    assertEquals(outcome.result("loss"), train(command + chosen(outcome), "-").result("loss"));
  }

  @Test
  @Tag("gate")
  void aPlainRateIsThePeakAndTheScheduleEndsWithTheLastEpoch() {
    Outcome outcome = train(BLOBS + "--lr 0.05 --epochs 2", "-");
    assertTrue(chosen(outcome).contains("clipping,threshold:1.5 "), outcome.out());
    assertTrue(
        chosen(outcome)
            .endsWith(
                "--learning-rate polynomial,initial-rate:0.05,end-rate:0,decay-step:%d,power:0.5"
                    .formatted((int) outcome.result("step"))),
        outcome.out());
  }

  @Test
  @Tag("gate")
  void anExtendedRunStillLearnsAndCanBeRepeatedInOnePiece() throws IOException {
    Outcome first = train(DIGITS + "--max-step 10", "run");
    Outcome second = train(DIGITS + "--max-step 30", "run");
    assertTrue(chosen(second).endsWith("warm-restarts,initial-rate:7.7,steps:10-40"), second.out());
    assertTrue(second.result("loss") < 0.8 * first.result("loss"), second.out());
    String inOnePiece = checksum(DIGITS + "--max-step 40" + chosen(second), "whole");
    assertEquals(inOnePiece, checksum("run"));
    assertEquals(inOnePiece, checksum(DIGITS + "--until-step 40", "run"));
    Outcome changed = attempt(DIGITS + "--max-step 5 --lr 0.2", "run");
    assertEquals(2, changed.status());
    assertTrue(changed.err().contains("--resume-with-changes"), changed.err());
  }

  @Test
  @Tag("gate")
  void anInterruptedRunKeepsTheDefenceThatItStored() throws IOException {
    String earlier =
        "--aggregator median --lr polynomial,initial-rate:0.2,end-rate:0,decay-step:9 ";
    train(BLOBS + earlier + "--max-step 4", "run");
    assertEquals(
        checksum(BLOBS + earlier + "--max-step 9", "whole"),
        checksum(BLOBS + "--until-step 9", "run"));
  }

  @Test
  void aRunThatBalancedFullyResumesSo() throws IOException {
    String command = BLOBS + "--partition dirichlet,alpha:1 --lr fixed,initial-rate:0.1 ";
    String full = command + "--class-weights balanced-training --logit-offset ";
    train(full + "--max-step 4", "run");
    assertEquals(
        checksum(full + "--max-step 9", "whole"), checksum(command + "--until-step 9", "run"));
  }

  @Test
  void stepsBeyondAPastedScheduleGetAWarning() {
    String err =
        train(BLOBS + "--max-step 6" + chosen(train(BLOBS + "--max-step 3", "-")), "-").err();
    assertTrue(
        err.contains("learn nothing; give --lr warm-restarts,initial-rate:3,steps:3-6"), err);
  }

  @ParameterizedTest
  @CsvSource({
    "winsorize, --aggregator caf",
    "dev.garrison.runner.scenarios.OwnDenseStep, --aggregator average --weights examples"
  })
  void aPreAggregatorThatNeedsDenseRowsGetsAWarningUnderTopK(String stage, String rest) {
    String err =
        train(BLOBS + "--max-step 1 --codec top-k --pre-aggregators " + stage + " " + rest, "-")
            .err();
    assertTrue(
        err.contains(
            "--codec top-k: workers send different coordinates, so "
                + stage
                + " would see mostly zeros"),
        err);
  }

  @ParameterizedTest
  @CsvSource({"--udp 5, --udp-fill zero", "--udp 5 --udp-fill nan, --aggregator trimmed-mean"})
  void aLostDatagramCostsNoWholeProposal(String udp, String chosen) {
    String cluster = " --server {\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"127.0.0.1:2\"]}";
    OptionValues options = Request.arguments((BLOBS + udp + cluster).split(" ", -1));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      Recommendation found = Recommendation.of(registry, options);
      assertTrue(found.lines().get(0).contains(chosen), found.toString());
      assertEquals(
          Optional.empty(), DatagramLoss.warning(registry, found.applyTo(RunConfig.of(options))));
    }
  }

  @Test
  void onlyTheSmallestMajorityIsToldOfItsRiskAndOfNoFigure() {
    String command = "--dataset blobs --model jvm-logistic --f 1 --max-step 1 --nb-workers ";
    String risk = "attacks do more harm, and can ruin the model";
    String smallest = train(command + 3, "-").out();
    assertTrue(smallest.contains(risk), smallest);
    assertFalse(smallest.contains("points of accuracy"), smallest);
    assertFalse(train(command + 4, "-").out().contains(risk));
  }

  @ParameterizedTest
  @Tag("gate")
  @CsvSource({
    "--nb-workers 6, true",
    "--nb-workers 7, false",
    "--nb-workers 8 --aggregator krum, true",
    "--nb-workers 9 --aggregator krum, false",
    "--nb-workers 11 --pre-aggregators bucketing --aggregator median, false",
    "--nb-workers 10 --pre-aggregators bucketing --aggregator median, true",
    "--nb-workers 5 --aggregator average, false"
  })
  void aRunSaysThatSilenceCanHaltItExactlyIfItDoes(String defence, boolean halts) {
    String command = "--dataset blobs --model jvm-logistic --f 2 --lr 0.1 --max-step 1 " + defence;
    assertEquals(halts, train(command, "-").err().contains("liars can halt training by silence"));
    Outcome silent = attempt(command + " --attack silent --nb-real-byz-workers 2", "-");
    assertEquals(halts ? 3 : 0, silent.status(), silent.err());
  }

  @Test
  void anUnscaledRegressionIsLearnt() {
    Outcome outcome = train("--dataset linreg --nb-workers 5 --f 1 --max-step 100", "-");
    assertTrue(outcome.result("r2") > 0.95, outcome.out());
  }

  @Test
  @Tag("gate")
  void theWholeRecipeWithstandsALateAttackOnSkewedData() {
    String command = DIGITS + "--partition dirichlet,alpha:0.5 --max-step 150";
    double clean = train(command, "-").result("top1-X-acc");
    Outcome attacked =
        train(command + " --nb-real-byz-workers 1 --attack late-resonance,period:150", "-");
    // The attacker also changes who has which examples
    assertEquals(clean, attacked.result("top1-X-acc"), 0.03);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --participation 2 | needs 2f + 1 = 3 workers in a step, got 2; lower it, or raise --participation
          --assignment groups,size:5 | --pre-aggregators vote
          --weights examples --codec top-k | leave one of the two out
          --aggregator-args m:3 | goes with --aggregator NAME
          --optimizer momentum,momentum:1 | give its peak
          --lr -1 | initial-rate
          """)
  void whatHasNoRecommendationIsRefusedWithTheRemedy(String options, String remedy) {
    Outcome outcome = attempt(BLOBS + options, "-");
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains(remedy), outcome.err());
  }

  @Tag("gate")
  @ParameterizedTest
  @CsvSource({"3, true", "4, false"})
  void theReportSaysThatBackdoorsPassTemperedEvenAfterAResume(
      int workers, boolean says, @TempDir Path run) throws IOException {
    String options = "--experiment blobs --f 1 --max-step 2 --nb-workers " + workers;
    for (int part = 0; part < 2; part++) {
      Outcome outcome = Runs.run(RunFiles.words(options + " --checkpoint-dir " + run));

      assertEquals(0, outcome.status(), outcome.err());
      String report = Files.readString(run.resolve("report.html"));
      assertEquals(says, report.contains("lets plain backdoors pass"));
    }
  }
}
