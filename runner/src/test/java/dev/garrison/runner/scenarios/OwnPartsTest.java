package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.provenance.Changes;
import dev.garrison.runner.provenance.Provenance;
import dev.garrison.runner.provenance.ResolvedArguments;
import dev.garrison.testing.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Parts that Garrison does not know: each is one class on the class path and its name on the
 * command line. docs/architecture.md says how to write them. docs/plugins.md does the same for a
 * rule and an attack.
 */
class OwnPartsTest {
  @Test
  void aModelADatasetAndATransportNeedNoOtherFile() {
    Outcome outcome =
        Runs.run(
            "--experiment",
            "dev.garrison.runner.scenarios.OwnExperiment,model:dev.garrison.runner.scenarios.OwnModel",
            "--transport",
            "dev.garrison.runner.scenarios.OwnTransport,threads:1",
            "--aggregator=median",
            "--nb-workers=5",
            "--learning-rate-args=initial-rate:0.5",
            "--max-step=100",
            "--checkpoint-dir=-",
            "--no-progress");
    assertEquals(0, outcome.status(), outcome.err());
    // Half of the points are on either side
    assertTrue(outcome.result("top1-X-acc") > 0.9, outcome.out());
  }

  @Test
  @Tag("gate")
  void aTrainerNeedsNoOtherFileAndItsRunsResume(@TempDir Path dir) {
    String[] whole = {"--max-step=200", "--checkpoint-dir=" + dir.resolve("whole")};
    String[] half = {"--until-step=100", "--checkpoint-dir=" + dir.resolve("parts")};
    String[] rest = {"--until-step=200", "--checkpoint-dir=" + dir.resolve("parts")};
    Outcome once = train(whole);
    assertEquals(0, once.status(), once.err());
    assertTrue(once.result("top1-X-acc") > 0.8, once.out());
    assertEquals(0, train(half).status());
    Outcome resumed = train(rest);
    assertEquals(0, resumed.status(), resumed.err());
    assertEquals(once.result("loss"), resumed.result("loss"));
    assertEquals(200, resumed.result("step"));
  }

  @ParameterizedTest
  @CsvSource({
    "aggregator, median",
    "aggregator-args, m:5",
    "optimizer, signsgd",
    "pre-aggregators, nnm"
  })
  void aTrainersRunIsAnotherOneWithAnotherRuleOrOptimizer(String option, String value) {
    OptionValues run =
        Request.arguments(
            RunFiles.words(
                "--trainer dev.garrison.runner.scenarios.OwnTrainer --dataset blobs,features:4 --aggregator multi-krum --nb-workers 7 --checkpoint-dir -"));
    Provenance provenance =
        new Provenance(
            Stepper.REGISTRY,
            Experiment.create(Stepper.REGISTRY, RunConfig.experiment(run), new Seed(0))
                .fingerprint());
    JsonObject before = provenance.identity(RunConfig.of(run)).json();
    JsonObject now = provenance.identity(RunConfig.of(run.with(option, value))).json();
    Changes changes = new Changes(new ResolvedArguments(Stepper.REGISTRY), "then", "now");
    assertTrue(
        Iterables.getOnlyElement(changes.between(before, now)).startsWith("--" + option + ": "));

    // As format 2 stored it
    List.of("aggregator", "optimizer", "pre-aggregators").forEach(before::remove);
    assertEquals(List.of(), changes.between(before, now));
  }

  private static Outcome train(String... options) {
    return Runs.run(
        Stream.concat(
                Stream.of(
                    "--trainer",
                    "dev.garrison.runner.scenarios.OwnTrainer,rate:0.1",
                    "--experiment=digits,model:mlp",
                    "--aggregator=average",
                    "--nb-workers=1",
                    "--no-progress"),
                Stream.of(options))
            .toArray(String[]::new));
  }
}
