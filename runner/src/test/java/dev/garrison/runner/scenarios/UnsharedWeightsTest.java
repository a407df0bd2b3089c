package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Experiment;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs in which each of four sites has its own shops, whose weights no other site changes. */
@Tag("gate")
class UnsharedWeightsTest {
  private static final String DELTAS = "--local-steps 20 --local-learning-rate 0.5 ";

  @TempDir private Path folder;
  private String federation;

  @BeforeEach
  void writeSites() throws IOException {
    StringBuilder all = new StringBuilder();
    StringBuilder sites = new StringBuilder();
    for (int site = 0; site < 4; site++) {
      String rows = "a%1$s,yes\nb%1$s,no\n".formatted(site).repeat(40);
      all.append(rows);
      sites
          .append(" csv,file:")
          .append(Files.writeString(folder.resolve(site + ".csv"), "shop,y\n" + rows));
    }
    Path pooled = Files.writeString(folder.resolve("all.csv"), "shop,y\n" + all);
    Path schema = folder.resolve("schema.json");
    Files.writeString(
        schema,
        Experiment.create(
                Stepper.REGISTRY, PluginSpec.parse("csv,label:y,file:" + pooled), new Seed(0))
            .schema()
            .toJson());
    federation =
        "--schema "
            + schema
            + " --site-data"
            + sites
            + " --nb-workers 4 --f 1 --model jvm-logistic --no-progress ";
  }

  private Outcome train(String options, String dir) {
    Outcome outcome = Runs.run(RunFiles.words(federation + options, "--checkpoint-dir", dir));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  @Test
  void theDefaultLearnsThemAndSaysThePrice() {
    Outcome outcome = train(DELTAS + "--max-step 12", "-");
    assertTrue(
        outcome.out().contains("chosen: --aggregator anchored,clamp:false,tempered:true "),
        outcome.out());
    assertTrue(outcome.out().contains("--learning-rate trapezoid,"), outcome.out());
    assertEquals(1, outcome.result("top1-X-acc"));
    assertTrue(outcome.result("loss") < 0.1, outcome.out());
    assertTrue(outcome.out().contains("lets plain backdoors pass"), outcome.out());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DELTAS + "--pre-aggregators winsorize",
        DELTAS + "--aggregator median",
        "--batch-size 32"
      })
  void aChainThatErasesThemGetsAWarning(String options) {
    Outcome outcome = train(options + " --max-step 20", "-");
    assertTrue(outcome.err().contains("may miss what only a few workers know"), outcome.err());
    // Guessing has a loss of 0.69
    assertTrue(outcome.result("loss") > 0.5, outcome.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--nb-real-byz-workers 1 --attack silent"})
  void likeWorkersGetTheSameRuleWhetherOrNotOneIsSilent(String liar) {
    Outcome automatic = trainOnBlobs(liar);
    assertTrue(
        automatic.out().contains("chosen: --aggregator anchored,clamp:false,tempered:true "),
        automatic.out());
    assertEquals(
        trainOnBlobs(
                "--aggregator anchored,clamp:false,tempered:true --lr trapezoid,initial-rate:1.06,steps:3 "
                    + liar)
            .result("loss"),
        automatic.result("loss"));
  }

  private static Outcome trainOnBlobs(String options) {
    String command =
        "--dataset blobs --model jvm-logistic --nb-workers 5 --f 1 --local-steps 20 --local-learning-rate 0.1 --max-step 3 --checkpoint-dir - ";
    return Runs.run(RunFiles.words((command + options).strip()));
  }
}
