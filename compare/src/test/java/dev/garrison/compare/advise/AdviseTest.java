package dev.garrison.compare.advise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.compare.UnevenData;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Arguments;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.runner.Main;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.recommendation.FallingRate;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
class AdviseTest {
  private static final String DATA =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --max-step 10 ";

  private static Outcome advise(int status, String options) {
    Outcome outcome =
        Outcome.of(() -> Advise.run(new StopSignal(), (options + " --processes 1").split(" +")));
    assertEquals(status, outcome.status(), outcome.out() + outcome.err());
    return outcome;
  }

  @Test
  @Tag("long")
  void privateAdviceAddsNothingThatPrivacyRefuses(@TempDir Path folder) throws IOException {
    // Without class weights, the rare class takes longer to learn
    String longer = rare(folder).replace("--lr 0.5 --max-step 40", "--lr 6 --max-step 150");
    String command = advise(0, longer + " --privacy rate:0.2,noise:0.2,clip:5").lastLine();
    assertTrue(
        command.contains("--privacy rate:0.2,noise:0.2,clip:5") && !command.contains("weights"),
        command);
  }

  @Test
  void theRecommendationRacesWithItsOwnSchedule() {
    Outcome advice =
        advise(
            0,
            DATA
                + "--nb-workers 5 --f 1 --lr 0.5 --seeds 1 --budget 1h --defences average recommended");
    assertTrue(advice.out().contains("\nrecommended "), advice.out());
    assertTrue(
        advice.lastLine().contains("polynomial,initial-rate:0.5,end-rate:0,decay-step:10"),
        advice.out());
  }

  @Test
  void theShortListsRatesFallToTheLastStepOfEachRun() {
    AdviceOptions options =
        AdviceOptions.of(
            Arguments.parse(
                AdviceOptions.all(),
                "--dataset blobs --model jvm-logistic --epochs 2 --nb-workers 7 --f 1".split(" ")));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      Preset preset = new Preset(options, registry, new StopSignal());
      Candidate median = Candidate.parse("median");
      for (OptionValues run :
          List.of(preset.command(median), preset.trial(new Heat(median, "huge", 1)))) {
        RunConfig config = RunConfig.of(run.with("checkpoint-dir", "-"));
        try (Training training =
            Training.observed(registry, config, new StopSignal(), new RunObserver() {})) {
          assertEquals(
              training.lastStep(), FallingRate.of(config.learningRate()).orElseThrow().end());
        }
      }
    }
  }

  @Test
  void itAdvisesTheRobustRuleWithACommandThatTrains() {
    Outcome advice =
        advise(0, DATA + "--nb-workers 7 --f 2 --seeds 1 --budget 1h --defences average median");
    assertLinesMatch(
        List.of(
            "defence +worst +sd +under +clean +backdoor +baseline +ms +attacks +seeds",
            "median .* 19 +1",
            "average .*",
            ">>>>",
            "Clean runs chose the learning rate .*",
            "The backdoor works: .*persist:true,target:.*columns:.*Each clean run chooses.*",
            ">>>>",
            "This ranking is evidence, not proof.*",
            ">>>>",
            "garrison train .*--aggregator median.*"),
        advice.out().lines().toList());
    String command = advice.lastLine().replace("garrison train ", "") + " --checkpoint-dir -";
    assertFalse(command.contains("validation"), command);
    assertEquals(0, Outcome.of(() -> Main.run(new StopSignal(), command.split(" +"))).status());
  }

  private static String rare(Path folder) throws IOException {
    return "--dataset "
        + UnevenData.rareClass(folder)
        + " --model jvm-logistic --nb-workers 7 --f 1 --lr 0.5 --max-step 40 --seeds 1 --budget 1h --defences median";
  }

  @Test
  void imbalancedDataGetACommandThatFindsTheRareClass(@TempDir Path folder) throws IOException {
    Outcome advice = advise(0, rare(folder));
    assertTrue(advice.err().contains("info: the classes are imbalanced"), advice.err());
    assertTrue(
        advice.out().contains("Ranked by balanced-accuracy; a constant answer scores 50.0."),
        advice.out());
    String command = advice.lastLine().replace("garrison train ", "") + " --checkpoint-dir -";
    assertTrue(
        Outcome.of(() -> Main.run(new StopSignal(), command.split(" +", -1)))
                .result("balanced-accuracy")
            > 0.9);
  }

  @Test
  void aUselessModelIsNotAdvised(@TempDir Path folder) throws IOException {
    Outcome advice =
        advise(1, rare(folder) + " --class-weights none --worker-momentum 0 --batch-size 4");
    assertTrue(advice.out().contains("median is useless even without an attack"), advice.out());
    assertTrue(advice.err().contains("--worker-momentum"), advice.err());
    assertFalse(advice.out().contains("garrison train"), advice.out());
  }

  @Tag("long")
  @Test
  void sitesGetWeightedDefencesAndTheirCosts(@TempDir Path folder) throws IOException {
    String out =
        advise(0, UnevenData.sites(folder) + " --seeds 1 --budget 1h --metric worst-site-accuracy")
            .out();
    assertLinesMatch(
        List.of(
            ">>>>",
            "weighted clipped-average .*",
            ">>>>",
            "what it costs .* worst class .* worst site .*",
            "  plain average +100.0 .*",
            ">>>>",
            ".* harm .*without an attack: .*",
            ">>>>"),
        out.lines().toList());
    assertTrue(
        out.lines().anyMatch(line -> line.matches("  median .* 0.0 \\(3: odd.csv\\) .*")), out);
    assertFalse(out.contains("validation:"), out);
  }

  @Test
  void aRegressionIsRankedByItsLeastError() {
    String out =
        advise(
                0,
                "--dataset linreg --nb-workers 5 --f 1 --lr 0.002 --max-step 20 --seeds 1 --budget 1h --defences average median")
            .out();
    assertLinesMatch(
        List.of(
            "defence .*",
            "median .* 13 +1",
            "average .*",
            ">>>>",
            "Ranked by rmse, where less is better; a constant answer scores .*",
            ">>>>"),
        out.lines().toList());
  }

  @Test
  void theCapKeepsTheLargestWorkersBelowHalfOfTheWeight() {
    assertEquals(200, new WorkerSizes(List.of(200, 190, 130, 80)).cap(1));
    assertEquals(130, new WorkerSizes(List.of(9000, 400, 130, 80)).cap(1));
    assertEquals(80, new WorkerSizes(List.of(9000, 400, 80)).cap(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --f 0 | say how many workers may lie
          p.csv --label y | names the data already; leave one of the two out
          --f 1 --until-step 5 | give --max-step
          --f 4 | n=7, f=4
          --f 1 --aggregator median | name candidates with --defences
          --f 1 --attack zero | run its own attacks
          --f 1 --checkpoint-dir x | keeps no files
          --f 1 --trainer peer-to-peer | the rules of servers
          --f 1 --defences nothing | --defences
          --f 1 --defences balanced median | put each defence in quotes
          --f 1 --defences nnm median | put each defence in quotes
          --f 1 --backdoor columns:9,target:0 | there is no column "9"
          --f 1 --metric rmse | no such score
          --f 1 --metric f1 | balanced-accuracy
          --f 1 --schema s.json | give --site-data
          --f 1 --validation 2 | a share from
          --f 1 --budget 1 | --budget: too small
          --f 1 --no-progress --lr 1e-9 --max-attack-success 0.1 | needs a --backdoor that works
          --f 1 --no-progress --lr 0.1 --backdoor columns:0,target:0,first:99 --max-attack-success 0.1 | from a baseline of
          """)
  void refusesInOneLine(String options, String reason) {
    String said = advise(2, DATA + "--nb-workers 7 " + options).err();
    assertTrue(said.contains(reason) && said.lines().count() == 1, said);
  }

  @Test
  void asksForASampleInPlaceOfShards(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("0.csv"), "x,y\n1,a\n9,b\n");
    Path manifest =
        Files.writeString(
            folder.resolve("m.json"),
            ManifestMaker.of(PluginSpec.parse("csv,label:y,file:" + folder)).toJson());
    String said = advise(2, "--nb-workers 3 --f 1 --dataset shards,file:" + manifest).err();
    assertTrue(said.contains("give it a sample") && said.lines().count() == 1, said);
  }

  @Test
  void sendsAPyTorchModelToPythonWithOrWithoutSites() {
    for (String sites : List.of("", " --sites fed")) {
      String said = advise(2, "--experiment tensors,file:m --nb-workers 7 --f 1" + sites).err();
      assertTrue(said.contains("call garrison.advise("), said);
    }
  }

  @Test
  void aHaltIsShownApartFromTheWorstScoreAndWarningsOfRunsAreShownOnce() {
    Outcome advice =
        advise(
            0,
            DATA
                + "--nb-workers 5 --f 2 --lr 0.5 --seeds 1 --budget 1h --defences median average-nan");
    assertLinesMatch(
        List.of("defence .* halts training", "median +[1-9].* silent", "average-nan .* -", ">>>>"),
        advice.out().lines().map(String::strip).toList());
    assertTrue(advice.out().contains("best defence, silent halts training"), advice.out());
    assertTrue(advice.out().contains("The attackers hold data of their own"), advice.out());
    assertEquals(
        1,
        advice.out().lines().filter(line -> line.matches("Warning: step . is skipped.*")).count(),
        advice.out());
    assertEquals(1, advice.err().lines().filter(line -> line.contains("is skipped")).count());
  }

  @Test
  void ofTwoLevelDefencesTheOneThatCannotBeHaltedComesFirst() {
    assertLinesMatch(
        List.of("defence .*", "median .*", "krum +[1-9].* silent *", ">>>>"),
        advise(
                0,
                DATA + "--nb-workers 5 --f 1 --lr 0.5 --seeds 1 --budget 1h --defences krum median")
            .out()
            .lines()
            .toList());
  }

  @Test
  void aValidationLossThatOverflowedCountsAsADivergence(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("result.json"),
        """
        {"format": 1, "step": 10, "diverged": false, "seconds": 0, "proposalBytes": 0, "machine": {},
              "scores": {"loss": 1e38, "validation-top1-X-acc": 0.3}}
        """);
    assertEquals(Assessment.DIVERGED, BudgetedRuns.score(new StoredRun(folder)).model());
  }

  @Test
  @Tag("gate")
  void eachNamedDefenceGetsARateOfItsOwn() {
    String out =
        advise(
                0,
                DATA + "--nb-workers 5 --f 1 --seeds 1 --budget 1h --defences median majority-vote")
            .out();
    assertTrue(
        out.replace('\n', ' ')
            .matches(".*the learning rate \\S+ for median, \\S+ for majority-vote from .*"),
        out);
  }
}
