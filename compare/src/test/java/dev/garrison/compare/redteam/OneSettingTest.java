package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.sweep.Sweep;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A single run, a sweep and a red team deal the examples and measure the rate alike, to the bit.
 */
@Tag("gate")
class OneSettingTest {
  private static final String SETTING =
      "--dataset digits --model jvm-logistic --partition sorted --nb-workers 5 --f 1"
          + " --aggregator median --max-step 10 --seed 3 --no-progress ";
  private static final String GRID =
      """
      {"experiment": "digits", "model": "jvm-logistic", "partition": "sorted", "nb-workers": 5,
       "nb-decl-byz-workers": 1, "aggregator": "median", "max-step": 10,
       "seeds": [3], "attack": %s}
      """;
  private static final String ONE_ATTACKER = "--nb-real-byz-workers 1 ";

  @TempDir private Path folder;

  private static double train(String options) {
    String[] words = (SETTING + options + " --checkpoint-dir -").split(" +", -1);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training =
            Training.prepare(
                registry,
                RunConfig.of(Arguments.parse(CommandLineOptions.all(), words)),
                new StopSignal(),
                0)) {
      return training.scores(training.run()).get("loss");
    }
  }

  private Map<String, Double> sweep(String attacks) throws IOException {
    Path grid = Files.writeString(folder.resolve("grid.json"), GRID.formatted(attacks));
    String[] words = {grid.toString(), "--dir", folder.toString(), "--processes", "1"};
    Outcome outcome = Outcome.of(() -> Sweep.run(new StopSignal(), words));
    assertEquals(0, outcome.status(), outcome.err());
    RunStore store = new RunStore(folder.resolve("store"));
    Map<String, Double> losses = new HashMap<>();
    for (SweepFile.Entry entry : SweepFile.read(folder.resolve("grid")).entries()) {
      losses.put(entry.cell().get("attack"), store.run(entry.key()).result().scores().get("loss"));
    }
    return losses;
  }

  private Map<String, Double> redTeam(String options) {
    Path report = folder.resolve("report");
    String[] words =
        (SETTING + options + " --no-control --processes 1 --report-dir " + report).split(" +", -1);
    Outcome outcome = Outcome.of(() -> RedTeam.run(new StopSignal(), words));
    assertEquals(0, outcome.status(), outcome.err());
    Map<String, Double> losses = new HashMap<>();
    Comparison.rows(report, Criterion.ACCURACY).stream()
        .flatMap(row -> row.trials().stream())
        .forEach(trial -> losses.put(trial.key().attack(), trial.model().scores().get("loss")));
    return losses;
  }

  @Tag("long")
  @Test
  void everyCommandMakesTheRedTeamsRuns() throws IOException {
    Map<String, Double> expected = redTeam("--attacks none,label-flip,nan");
    assertEquals(expected, sweep("[\"none\", \"label-flip\", \"nan\"]"));
    assertEquals(expected.get("label-flip"), train(ONE_ATTACKER + "--attack label-flip"));
    assertEquals(expected.get("nan"), train(ONE_ATTACKER + "--attack nan"));
    assertEquals(expected.get("none"), train(""));
  }

  @Test
  void theCleanRunOfARedTeamOrASweepIsAPlainRun() throws IOException {
    double plain = train("");
    assertEquals(plain, redTeam("--attacks none,nan").get("none"));
    assertEquals(plain, sweep("[\"none\", \"nan\"]").get("none"));
  }

  @Test
  void aSweepWithoutAttacksMakesPlainRuns() throws IOException {
    assertEquals(Map.of("none", train("")), sweep("\"none\""));
  }

  @Test
  void anAttackerThatTrainsHasItsOwnPartAsNeeded() {
    String attacked = ONE_ATTACKER + "--attack label-flip";
    double asNeeded = train(attacked + " --attacker-data as-needed");
    assertEquals(train(attacked), asNeeded);
    assertNotEquals(train(attacked + " --attacker-data copied"), asNeeded);
  }

  @Test
  void aRedTeamDoesNotDealAsNeeded() {
    String attacked = ONE_ATTACKER + "--attack nan";
    assertNotEquals(train(attacked + " --attacker-data as-needed"), train(attacked));
    assertEquals(train(attacked), redTeam("--attacks nan --attacker-data as-needed").get("nan"));
  }
}
