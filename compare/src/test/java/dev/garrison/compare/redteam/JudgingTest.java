package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import com.google.common.collect.MoreCollectors;
import dev.garrison.compare.UnevenData;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole red teams on data that one accuracy does not describe. */
@Tag("gate")
class JudgingTest {
  @TempDir private Path folder;

  private Outcome run(int status, String options) {
    Outcome outcome =
        Outcome.of(() ->
            RedTeam.run(
                new StopSignal(),
                (options + " --processes 1 --report-dir " + folder).split(" +", -1)));
    assertEquals(status, outcome.status(), outcome.out() + outcome.err());
    return outcome;
  }

  private String read(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }

  private static void assertHas(String text, String... patterns) {
    for (String pattern : patterns) {
      assertTrue(Pattern.compile(pattern).matcher(text).find(), pattern + " in\n" + text);
    }
  }

  @Test
  void aMistakeInTheTrialRunsNamesTheOptionThatWasTyped() {
    assertHas(
        run(
                2,
                "--dataset blobs --model zz --aggregator median --nb-workers 3 --f 1 --attacks"
                    + " none,reverse")
            .err(),
        "^error: --model: unknown model");
  }

  @Test
  void aUselessModelIsCalledSoAndFailsByAFittingScore() throws IOException {
    String team =
        "--dataset "
            + UnevenData.rareClass(folder)
            + " --model jvm-logistic --batch-size 4 --nb-workers 7 --f 1 --aggregator median --lr 0.5 --max-step 60 --attacks none,reverse";
    Outcome first = run(0, team + " --require 0.9");
    assertHas(first.out(), "useless even without an attack.*never predicts the class \"yes\"");
    assertHas(first.err(), "a constant answer meets --require", "warn: .*--worker-momentum");
    String accuracies = read(Report.RUNS);
    Outcome again = run(1, team + " --metric balanced-accuracy --require 0.6");
    assertHas(
        again.err(),
        "all 2 runs are there already",
        "below --require 0.6000: none 0.5000",
        "warn: .*--worker-momentum");
    assertHas(again.out(), "^The balanced-accuracy of median is 0.5000 ");
    assertHas(again.lastLine(), "worst-acc=0.9.* worst-score=0.5000 constant=0.5000 useless=2 ");
    assertEquals(accuracies, read(Report.RUNS));
    assertHas(read("redteam.html"), "The model is useless", "0.0000 \\(yes\\)");
    assertHas(
        run(0, team + " --metric recall-no").lastLine(), "worst-score=1.0000 constant=1.0000");
    assertHas(
        run(2, team + " --metric recall-maybe").err(), "no such score; take one of .*recall-yes");
  }

  @Test
  void theResultLineHasTheAccuracyOfTheRunThatItNames() throws IOException {
    String team =
        "--dataset "
            + UnevenData.rareClass(folder)
            + " --model jvm-logistic --batch-size 4 --nb-workers 7 --f 1 --aggregator average --lr 0.5 --max-step 20 --no-control --attacks none,reverse";
    // The attack lowers the accuracy by answering "yes", so the clean run has the worst recall
    assertHas(run(0, team).lastLine(), "worst-attack=reverse worst-acc=0.0");
    assertHas(run(0, team + " --metric recall-yes").lastLine(), "worst-attack=none worst-acc=0.9");
  }

  @Test
  void aRegressionsErrorIsBoundedFromAbove() {
    String team =
        "--dataset linreg --nb-workers 5 --f 1 --aggregator average --lr 0.002 --max-step 5 --attacks none,zero,nan";
    assertHas(run(2, team + " --require 0.5").err(), "say which score it bounds");
    assertHas(run(2, team + " --metric auc").err(), "take one of loss, rmse, r2");
    Outcome outcome = run(1, team + " --metric rmse --require 1000");
    assertHas(outcome.err(), "above --require 1000.0000: nan inf\n");
    assertHas(outcome.out(), "\nnone .*\nnan .*\nzero ", "worst-attack=nan worst-seed=1 ");
    assertHas(run(0, team + " --metric r2").lastLine(), "worst-score=-inf constant=0.0000");
    assertEquals(
        List.of("none", "nan", "zero"),
        Lists.transform(
            Comparison.byParent(List.of(folder), List.of("a")).columns(),
            name -> name.replaceFirst(".*: ", "")));
  }

  @Test
  void theSiteThatADefenceHurtsStandsBesideThePlainAverage() throws IOException {
    Outcome outcome =
        run(0, UnevenData.sites(folder) + " --aggregator median --attacks none,reverse");
    assertHas(
        outcome.out(), "Without an attack, the accuracy at .*odd.* is 0.0000, against 1.0000");
    assertHas(
        read("redteam-scores.csv"),
        "none,1,defence,.*odd.*,0.0\n",
        "none,1,average,.*,1.0\n",
        "reverse,1,average,");
    assertHas(
        read("redteam.html"),
        "The attacking sites are [0-3] with seed 1",
        "none: average",
        "reverse: defence");
  }

  @Tag("long")
  @Test
  void aDefenceThatClipsStandsBesideTheAverageBehindItsClipping() throws IOException {
    String team =
        "--dataset blobs --model jvm-logistic --nb-workers 3 --f 1 --lr 0.5 --max-step 10 --metric loss ";
    String defended =
        team
            + "--pre-aggregators clipping,threshold:0.3 --aggregator median --attacks none,silent,mimic";
    run(0, defended + " --no-control");
    // Silence stalls this defence, so the worst other attack is compared too
    run(0, defended);
    assertHas(
        read("redteam.html"),
        "none</th><td>average<",
        "none</th><td>clipped-average<",
        "silent</th><td>defence<",
        "mimic</th><td>clipped-average<",
        "--aggregator clipped-average,threshold:0.3");
    assertEquals(8, Setting.read(folder).orElseThrow().format());
    String control = scores("mimic,1,clipped-average,");
    assertHas(run(0, defended + " --no-control").out(), "\n  mimic +clipped-average ");

    run(0, team + "--aggregator clipped-average,threshold:0.3 --attacks mimic --overwrite");
    // The earlier table had a halted run, and so one more column
    assertEquals(control, scores("mimic,1,defence,") + ",");
    assertFalse(read("redteam-scores.csv").contains("clipped-average"));
    assertEquals(8, Setting.read(folder).orElseThrow().format());
  }

  /** Returns the rest of the line of scores that begins with these cells. */
  private String scores(String cells) throws IOException {
    return read("redteam-scores.csv")
        .lines()
        .filter(line -> line.startsWith(cells))
        .collect(MoreCollectors.onlyElement())
        .substring(cells.length());
  }

  @Test
  void attackersWithoutAnAttackAreSaidToBeIgnored() throws IOException {
    assertHas(
        run(0, UnevenData.sites(folder) + " --aggregator average --attacks none --byzantine-ids 1")
            .err(),
        "warn: --byzantine-ids: ignored");
  }

  @Test
  void theScoresOfPersonalModelsAreCalledSo() throws IOException {
    assertHas(
        run(0, UnevenData.sites(folder) + " --aggregator average --attacks none --personal").out(),
        "those of their personal models");
    assertHas(read("redteam.html"), "those of their personal models");
  }

  @Test
  void aRunThatSkippedMostStepsMeetsNoRequirement() {
    Outcome outcome =
        run(
            1,
            "--dataset blobs,features:2,classes:2 --model jvm-logistic --nb-workers 5 --f 1 --nb-real-byz-workers 3 --aggregator krum --max-step 3 --attacks silent --no-control --metric loss --require 1000");
    assertHas(outcome.out(), "\nsilent .*halts training");
    assertHas(outcome.err(), "--require 1000.0000: silent .halts training.");
  }

  @Test
  void aHaltIsReportedApartFromTheWorstScoreAndFailsAnyRequirement() throws IOException {
    String team =
        "--dataset digits --model jvm-logistic --nb-workers 5 --f 2 --aggregator median --lr 0.5 --max-step 10 --attacks none,silent,reverse --no-control";
    Outcome outcome = run(0, team);
    assertHas(
        outcome.out(),
        "\nsilent .* .halts training. sends nothing",
        "result: worst-attack=reverse .* halts-training=silent dir=");
    assertHas(outcome.err(), "liars can halt training by silence");
    assertFalse(outcome.out().contains("training, useless"), outcome.out());
    assertHas(read("redteam.html"), "its worst attack, reverse.", "<td>halts training</td>");
    assertHas(read("redteam-attacks.csv"), "\nsilent,.*,1\n", "\nreverse,.*,0\n");
    assertHas(read("redteam-scores.csv"), "\nsilent,.*,1\r?\n");
    assertHas(run(1, team + " --require 0.01").err(), "0.0100: silent .halts training.\n");
  }

  @Test
  void aHealthyRunOfKardamMeetsTheRequirementAlthoughItRejectsMostSteps() {
    assertHas(
        run(
                0,
                "--dataset blobs,features:4,classes:3 --model jvm-logistic --trainer asynchronous --pre-aggregators kardam --aggregator average --nb-workers 12 --f 1 --buffer 3 --lr 0.1 --max-step 40 --attacks none --no-control --metric loss --require 1000")
            .out(),
        "skipped (2[1-9]|3[0-8])");
  }
}
