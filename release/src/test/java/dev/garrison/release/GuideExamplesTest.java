package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.ShellWords;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scores;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.QuickCases;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Trains with the options of each guide's main example, in this process, with sites rehearsed.
 * Guides that need downloads or earlier commands are judged by {@link PagesAsWrittenIT}.
 */
@Tag("gate")
@Tag("process")
class GuideExamplesTest {
  private static final String OPTIONS =
      "(?m)(?:garrison (?:train|redteam|deploy cluster\\.json) |--runner \"|OPTIONS=\"?)(--.*?)(?:[\"']| &|' >.*)?$";
  private static final String MEMBERS =
      "csv,file:"
          + Desk.ROOT.resolve("examples/tables/members.csv")
          + ",label:renewed,drop:member,missing:mean";

  @TempDir private Path folder;

  @ParameterizedTest(name = "{0}, {1}")
  @QuickCases(1)
  @CsvSource({
    "docs/clusters.md, --f",
    "docs/defences.md, --f",
    "docs/install.md, --f",
    "docs/modes.md, asynchronous",
    "docs/operating.md, --sites",
    "docs/privacy.md, --max-step",
    "docs/reference/sites.md, 0.0.0.0",
    "docs/training.md, --nb-workers",
    "docs/schedulers.md, --f",
    "docs/scores.md, drill",
    "docs/sweeps.md, standard",
    "docs/tutorial.md, standard"
  })
  void theMainExampleHasTheRecommendedDefenceAndBeatsAConstantAnswer(String page, String mark)
      throws Exception {
    String line =
        Desk.all(OPTIONS, Desk.read(page)).stream()
            .filter(text -> text.contains("--f ") && text.contains(mark))
            .findFirst()
            .orElseThrow()
            .replaceAll("--(attacks|require|report-dir|sites|listen) \\S+", "");
    OptionValues options =
        RunOptions.anew(
                Request.arguments(
                    new Desk(folder)
                        .run(0, "printf '%s\\n' " + line)
                        .out()
                        .lines()
                        .toArray(String[]::new)))
            .with("checkpoint-dir", "-")
            .with("evaluation-delta", -1);
    assertTrue(DefenceSpec.isLeftOpen(options), line);
    if (!options.has("max-step")) {
      options = options.with("max-step", 300);
    }
    if (options.has("schema")) {
      String schema = folder.resolve("schema.json").toString();
      new Desk(folder)
          .run(0, ShellWords.join(List.of("garrison", "data", MEMBERS, "--write-schema", schema)));
      options =
          options
              .with("schema", schema)
              .with("site-data", Collections.nCopies(3, MEMBERS.replaceFirst(",label.*", "")));
    }
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training =
            Training.observed(
                registry, RunConfig.of(options), new StopSignal(), new RunObserver() {})) {
      training.run();
      Scores scores = training.scorecard().test().orElseThrow();
      double lead =
          scores.value(Metric.ACCURACY).orElseThrow()
              - scores.baseline(Metric.ACCURACY).orElseThrow();
      // Far more than chance gives on the 120 test rows of the smallest data
      assertTrue(lead > 0.2, line + " leads by " + lead);
    }
  }
}
