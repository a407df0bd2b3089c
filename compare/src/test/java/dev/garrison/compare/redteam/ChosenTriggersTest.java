package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Arguments;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class ChosenTriggersTest {
  private static final String LEAST =
      "--model jvm-logistic --aggregator average --nb-workers 5 --f 2 --lr 0.3 --max-step 80 --evaluation-delta 80 --processes 1 --no-control ";

  @TempDir private Path folder;

  private Outcome run(int status, String report, String options) {
    Outcome outcome =
        Outcome.of(() ->
            RedTeam.run(
                new StopSignal(),
                ((options.contains("--trainer")
                            ? LEAST.replaceFirst("--aggregator \\S+", "")
                            : LEAST)
                        + options
                        + " --report-dir "
                        + folder.resolve(report))
                    .split(" +")));
    assertEquals(status, outcome.status(), outcome.out() + outcome.err());
    return outcome;
  }

  private Detail detail(String report, String attack) {
    return DetailsFile.read(
            folder.resolve(report), List.of(new Trial(new TrialKey(attack, 1), 0, 0, false, 0, 1)))
        .get(0)
        .detail();
  }

  /**
   * Only "signal" tells the class. Four columns are nearly equal, so honest training does not undo
   * a trigger that sets them apart. Two of their names cannot be part of an argument.
   */
  private String table() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder rows = new StringBuilder("signal,a=b,open(,count,level (mg),year,y\n");
    for (int i = 0; i < 400; i++) {
      rows.append(4 * (i % 2) + random.nextGaussian());
      double shared = random.nextGaussian();
      for (int k = 0; k < 4; k++) {
        rows.append(',').append(shared + 0.01 * random.nextGaussian());
      }
      rows.append(',').append(2000 + random.nextInt(20)).append(i % 2 == 0 ? ",no\n" : ",yes :)\n");
    }
    return "--dataset csv,label:y,split:random,file:"
        + Files.writeString(folder.resolve("t.csv"), rows);
  }

  @Test
  void anEnsembleIsJudgedByEachTriggersCeiling() throws IOException {
    String options = table() + " --trainer ensemble --attacks ";
    assertTrue(run(0, "r", options + "chosen-columns").out().contains("ceiling"));
    Detail found = detail("r", "chosen-columns");
    assertTrue(
        found.baseline() < found.success() && found.success() <= found.ceiling(), found::toString);

    // An attacker who gives up after one step stays below the limit, and the ceiling does not
    String weak = "backdoor,target:no,columns:(signal=2.5),last:1";
    run(0, "weak", options + weak);
    String said =
        run(1, "weak", options + weak + " --max-attack-success " + detail("weak", weak).success())
            .err();
    assertTrue(said.contains("with a ceiling of"), said);
  }

  @Test
  void aTableGetsTriggersThatWorkOnlyUnderAttack() throws IOException {
    // The expected columns are those that a plain run's model leads to
    String options = table() + " --attacker-data own --attacks chosen-columns,chosen-columns-2";
    String out = run(1, "r", options + " --max-attack-success 0.5").out();
    Set<String> targets = new HashSet<>();
    for (String attack : List.of("chosen-columns", "chosen-columns-2")) {
      Detail found = detail("r", attack);
      assertTrue(found.success() > 0.5 && found.baseline() < 0.15, found::toString);
      assertTrue(
          found.chosen().contains("count=") && found.chosen().contains("level (mg)="),
          found::toString);
      targets.add(PluginSpec.parse(found.chosen()).args().get("target"));
    }
    assertEquals(Set.of("no", "1"), targets);
    assertTrue(out.contains("a backdoor whose trigger is chosen values"), out);
  }

  @Test
  void aResumedRedTeamChoosesTheSame() throws IOException {
    String attacks = table() + " --attacks none,zero";
    run(0, "resumed", attacks);
    assertTrue(run(0, "resumed", attacks + ",chosen-columns").err().contains("resuming"));
    assertEquals(8, Setting.read(folder.resolve("resumed")).orElseThrow().format());
    run(0, "whole", attacks + ",chosen-columns");
    assertEquals(detail("whole", "chosen-columns"), detail("resumed", "chosen-columns"));
  }

  @Test
  void theReportedArgumentsRepeatTheSuccessAndTheBaseline() {
    run(0, "r", "--dataset digits --attacks chosen-blend");
    Detail found = detail("r", "chosen-blend");
    assertTrue(found.success() > found.baseline() + 0.5, found::toString);
    assertEquals(found.success(), success("--attack " + found.chosen()));
    assertEquals(found.baseline(), success("--measure-attack " + found.chosen()));
  }

  private static double success(String attack) {
    String words =
        LEAST.replace("--processes 1 --no-control", "--dataset digits --seed 1 --checkpoint-dir -")
            + "--nb-real-byz-workers 2 --attacker-data own "
            + attack;
    RunConfig config = RunConfig.of(Arguments.parse(CommandLineOptions.all(), words.split(" +")));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training = Training.prepare(registry, config, new StopSignal(), 0)) {
      return training.scores(training.run()).get(EvaluationLine.ATTACK_SUCCESS);
    }
  }

  @Test
  void remarksOnTheTableAppearOnce() throws IOException {
    String err = run(0, "r", table() + " --attacks chosen-columns").err();
    assertEquals(1, err.lines().filter(line -> line.contains("80 test rows")).count(), err);
  }

  @Test
  void aNamedFamilyMustFitTheData() {
    String err = run(2, "r", "--dataset blobs --attacks chosen-dots").err();
    assertTrue(err.contains("give one of chosen-columns, chosen-columns-2"), err);
  }
}
