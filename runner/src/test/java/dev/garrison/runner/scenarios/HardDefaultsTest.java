package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Experiment;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recommended defence under local steps, and where few workers hold a class. */
@Tag("gate")
class HardDefaultsTest {
  private static final String BLOBS =
      "--dataset blobs,classes:10 --model jvm-logistic --no-progress --evaluation-delta -1 ";
  private static final String DELTAS =
      BLOBS + "--nb-workers 5 --f 1 --local-steps 2 --local-learning-rate 0.003 ";

  @TempDir private Path folder;

  private static Outcome train(String options, Object dir) {
    Outcome outcome = Runs.run(List.of((options + " --checkpoint-dir " + dir).split(" +")));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static String chosen(Outcome outcome) {
    return outcome
        .out()
        .lines()
        .filter(line -> line.startsWith("chosen:"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theRateOfDeltasFallsWithoutCostingAShortRunItsProgress() {
    Outcome falling = train(DELTAS + "--max-step 20", "-");
    assertTrue(chosen(falling).endsWith(" trapezoid,initial-rate:1.21,steps:20"), falling.out());
    double constant = train(DELTAS + "--max-step 20 --aggregator caf", "-").result("loss");
    double halved = train(DELTAS + "--max-step 10 --aggregator caf", "-").result("loss");
    // A rate that fell from 1 would make half the progress
    assertEquals(constant, falling.result("loss"), (halved - constant) / 5);
  }

  @Test
  void aResumedRunOfDeltasKeepsAConstantRateOrExtendsAFallingOne() {
    Path constant = folder.resolve("constant");
    train(DELTAS + "--max-step 2 --aggregator anchored,clamp:false --lr 1", constant);
    String kept = chosen(train(DELTAS + "--max-step 2", constant));
    assertTrue(kept.matches("chosen: --aggregator anchored,clamp:false .*-rate 1"), kept);
    Path falling = folder.resolve("falling");
    train(DELTAS + "--max-step 5", falling);
    String extended = chosen(train(DELTAS + "--max-step 3", falling));
    assertTrue(extended.endsWith("trapezoid,initial-rate:1.11,steps:5-8"), extended);
  }

  @ParameterizedTest
  @CsvSource({
    "'', --aggregator anchored",
    "--aggregator caf, --pre-aggregators winsorize --aggregator caf",
    "--aggregator anchored, --pre-aggregators winsorize --aggregator anchored"
  })
  void anchoredReplacesALoneWinsorizeUnlessAStoredRunHasKeptIt(String first, String same)
      throws IOException {
    String run = DELTAS + "--lr trapezoid,initial-rate:1,steps:4 ";
    Path parts = folder.resolve("parts");
    Path whole = folder.resolve("whole");
    train(run + "--until-step 2 --pre-aggregators winsorize " + first, parts);
    train(run + "--until-step 4 --pre-aggregators winsorize", parts);
    train(run + "--until-step 4 " + same, whole);
    assertArrayEquals(
        RunFiles.vectors(whole).get("parameters"), RunFiles.vectors(parts).get("parameters"));
  }

  @Test
  void classesThatAboutFWorkersHoldAreKept() {
    String run = BLOBS + "--partition classes,per-worker:2 --nb-workers 14 --max-step 60 --lr 3";
    double accuracy = train(run + " --f 3", "-").result("top1-X-acc");
    double undefended = train(run + " --f 0", "-").result("top1-X-acc");
    assertEquals(undefended, accuracy, 0.03);
  }

  @ParameterizedTest
  @CsvSource({"--site-data, a", "--site-data, own", "--source, own"})
  void noSiteOrSourceChoosesTheDefenceByItsLabels(String parties, String labelOfTheLast)
      throws IOException {
    StringBuilder all = new StringBuilder("x,party,y\n");
    StringBuilder files = new StringBuilder();
    SplittableRandom random = new SplittableRandom(1);
    for (int party = 0; party < 5; party++) {
      StringBuilder rows = new StringBuilder();
      for (int row = 0; row < 60; row++) {
        String label = row % 2 == 0 ? "b" : party == 4 ? labelOfTheLast : "a";
        rows.append("%s,p%d,%s\n".formatted(row % 2 + random.nextDouble(), party, label));
      }
      all.append(rows);
      files
          .append(" csv,file:")
          .append(Files.writeString(folder.resolve(party + ".csv"), "x,party,y\n" + rows));
    }
    Path pooled = Files.writeString(folder.resolve("all.csv"), all);
    String data = "--dataset csv,label:y,source:party,file:" + pooled + " --partition by-source";
    if (parties.equals("--site-data")) {
      Path schema = folder.resolve("schema.json");
      PluginSpec table = PluginSpec.parse("csv,label:y,drop:party,file:" + pooled);
      Files.writeString(
          schema, Experiment.create(Stepper.REGISTRY, table, new Seed(0)).schema().toJson());
      data = "--schema " + schema + " --site-data" + files;
    }
    String line =
        chosen(train(data + " --model jvm-logistic --nb-workers 5 --f 1 --max-step 1 --lr 1", "-"));
    assertTrue(line.contains("winsorize --aggregator caf "), line);
  }
}
