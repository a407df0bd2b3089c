package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rehearsals of sites that train differently. */
@Tag("gate")
class SiteTrainingTest {
  private static final String LOCAL = "--local-learning-rate 0.002 --local-steps ";

  @TempDir private Path folder;

  @BeforeEach
  void writeTables() throws IOException {
    Files.writeString(
        folder.resolve("schema.json"),
        """
        {"format": 1, "inputs": "table", "missing": "mean",
         "columns": [{"name": "x", "kind": "number", "mean": 0, "deviation": 1}],
         "label": {"name": "y", "kind": "class", "classes": ["0", "1"]}}
        """);
    Random random = new Random(1);
    for (String name : List.of("large", "a", "b", "c")) {
      StringBuilder text = new StringBuilder("x,y\n");
      for (int i = 0; i < (name.equals("large") ? 960 : 64); i++) {
        text.append("%s,%s\n".formatted(2 * (i % 2) - 1 + random.nextGaussian() / 2, i % 2));
      }
      Files.writeString(folder.resolve(name + ".csv"), text);
    }
  }

  private Outcome run(List<String> sites, String dir, String options) {
    List<String> words =
        Lists.newArrayList(
            "--checkpoint-dir",
            dir,
            "--schema",
            folder.resolve("schema.json").toString(),
            "--site-data");
    sites.forEach(
        name -> words.add("csv,file:%1$s,test-file:%1$s".formatted(folder.resolve(name + ".csv"))));
    return Runs.run(
        RunFiles.words(
            "--model jvm-logistic --nb-workers %s %s".formatted(sites.size(), options),
            words.toArray(String[]::new)));
  }

  private Outcome equalSites(String options) {
    return run(List.of("a", "b", "c"), "-", "--aggregator average --lr 1 --max-step 2 " + options);
  }

  private String loss(String options) {
    Outcome outcome = equalSites(options);
    assertEquals(0, outcome.status(), outcome.err());
    return Iterables.getLast(
            Pattern.compile(" loss=\\S+").matcher(outcome.out()).results().toList())
        .group();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--site-training batch-size:4 | --batch-size 4",
        "--site-training batch-size:1000 | --batch-size 64",
        LOCAL + "1 --site-training epochs:1.5,batch-size:10 | " + LOCAL + "10 --batch-size 10",
        "--privacy rate:0.05,noise:1 --site-training noise-factor:4,batch-size:16 | --privacy rate:0.05,noise:4 --batch-size 16"
      })
  void settingsForAllEqualTheRunsOptions(String settings, String options) {
    assertEquals(loss(options), loss(settings));
  }

  @Test
  void eachSiteGetsItsOwnSettings() {
    assertNotEquals(
        loss("--site-training default batch-size:2 default"),
        loss("--site-training default default batch-size:2"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "default default | got 2 settings for 3 sites",
        "epochs:1 | add --local-steps",
        "epochs:0 | more than 0",
        "epoch:1 | epochs",
        "noise-factor:2 | the noise of --privacy",
        "noise-factor:0.5 --privacy rate:0.5,noise:1 | noise-factor",
        "noise-factor:1000 --privacy rate:0.5,noise:100 | noise",
        "epochs:1 --privacy rate:0.5,noise:1 | does not cover it"
      })
  void refusesSettingsThatCannotAct(String options, String message) {
    Outcome outcome = equalSites("--site-training " + options);
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(
        outcome.err().contains("--site-training: ") && outcome.err().contains(message),
        outcome.err());
  }

  @Test
  void aLargeSiteIsNoSuspectButItsLostInfluenceIsReported() throws IOException {
    Path dir = folder.resolve("run");
    Outcome outcome =
        run(
            List.of("large", "a", "b", "c"),
            dir.toString(),
            LOCAL + "1 --site-training epochs:1 --aggregator caf --f 1 --max-step 10");
    assertFalse(outcome.out().contains("suspects: "), outcome.out());
    assertEquals(List.of(), RunOutcome.read(dir).suspects());
    for (String text : List.of(outcome.out(), Files.readString(dir.resolve("report.html")))) {
      assertTrue(
          text.contains("Site 0 (large.csv) has only 0% of an average influence"), outcome.out());
      assertTrue(text.contains("the same number of local steps"), outcome.out());
    }
  }
}
