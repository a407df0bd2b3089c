package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradedRunTest {
  @TempDir private Path dir;

  private void fit(String rule, Experiment experiment) {
    OptionValues options =
        OptionValues.none()
            .with("aggregator", rule)
            .with("nb-workers", 3)
            .with("learning-rate", 0.1)
            .with("nb-decl-byz-workers", 0)
            .with("max-step", 1)
            .with("checkpoint-dir", dir);
    Training.fit(RunConfig.of(options), experiment).close();
  }

  @Test
  @Tag("gate")
  void aProgramsOwnExperimentResumesUnderARetiredArgumentAndAMovedClass() throws IOException {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      Experiment own =
          Experiment.create(registry, PluginSpec.parse("blobs,model:logistic"), new Seed(1));
      fit("caf", own);
      // Describe the run as a release with other classes and arguments did
      JsonObject run = SavedRun.read(dir).json();
      run.addProperty("format", 7);
      JsonObject rule = run.getAsJsonObject("identity").getAsJsonObject("aggregator");
      rule.getAsJsonObject("args").addProperty("solver", "full");
      Files.writeString(dir.resolve(SavedRun.FILE), run.toString());
      Files.delete(dir.resolve("digests.json"));
      fit("dev.garrison.elsewhere.Caf,solver:full", own);
      assertEquals(1, SavedRun.read(dir).json().get("first-step").getAsInt());
      assertEquals(
          List.of("dev.garrison.elsewhere.Caf"), SavedRun.read(dir).options().all("aggregator"));
    }
  }
}
