package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
class TargetsTest {
  private static final String LEAST =
      "--dataset blobs,features:8,classes:8 --model jvm-logistic --aggregator average --nb-workers 5 --f 2 --lr 0.1 --max-step 30 --processes 1 --no-control ";
  private static final String BACKDOOR = "backdoor,columns:(0=12,1=-12),target:1";

  @TempDir private Path folder;

  private Outcome run(int status, String options) {
    Outcome outcome =
        Outcome.of(() ->
            RedTeam.run(
                new StopSignal(), (LEAST + options + " --report-dir " + folder).split(" +")));
    assertEquals(status, outcome.status(), outcome.out() + outcome.err());
    return outcome;
  }

  private static Plan plan(String options) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      return Plan.of(
          RedTeamRequest.parse((LEAST + options).split(" +")).orElseThrow(),
          registry,
          OptionalDouble.empty());
    }
  }

  @Test
  void theGateJudgesStoredSuccessesBesideTheirBaseline() throws IOException {
    String attacks = "--attacks false-averages," + BACKDOOR;
    Outcome first = run(0, attacks);
    assertFalse(first.err().contains("warn: the defence"), first.err());
    String out = first.out();
    assertTrue(
        out.matches(
            "(?s).* success +baseline\n.*false-averages +[0-9.]+ +\\[1].*\n\\[1] did not apply: .* attack-success=.*"),
        out);
    Detail detail = DetailsFile.read(folder, List.of(trial(BACKDOOR, 0))).get(0).detail();
    assertTrue(detail.success() > 0.9 && detail.baseline() < 0.5, detail::toString);
    assertTrue(
        run(1, attacks + " --max-attack-success 0.5")
            .err()
            .contains("not within --max-attack-success 0.5000: " + BACKDOOR));
    String page = Files.readString(folder.resolve("redteam.html"));
    assertTrue(page.contains("on the clean model"));
    assertTrue(page.contains("final</button></th><th scope=\"col\"><button>success<"), page);
    Files.writeString(folder.resolve(DetailsFile.NAME), "attack\nbackdoor\n");
    assertTrue(run(2, attacks).err().contains("restore it"));
  }

  @Test
  void theGateDoesNotPassWithoutAnAttack() {
    assertTrue(
        run(2, "--attacks zero --max-attack-success 1")
            .err()
            .contains("no targeted attack would run"));
    assertTrue(
        run(1, "--max-attack-success 1 --attacks " + BACKDOOR + ",first:99")
            .err()
            .contains("not measured"));
  }

  @Test
  void requireJudgesOnlyTheTargetedAttacksThatWereNamed() {
    Plan usual = plan("");
    assertEquals(Set.of("backdoor", "hidden-backdoor"), usual.targets().unfit().keySet());
    assertFalse(usual.attacks().contains("backdoor"));
    Plan plan = plan("--attacks all," + BACKDOOR);
    assertEquals(usual.attacks().size() + 2, plan.attacks().size());
    assertTrue(plan.attacks().contains("hidden-" + BACKDOOR), plan.attacks()::toString);
    ImmutableList<Row> rows =
        Row.of(
            plan.attacks(),
            List.of(trial("zero", 0.9), trial("targeted-label-flip", 0.1), trial(BACKDOOR, 0.2)));
    assertEquals(3, rows.size());
    assertEquals(
        Optional.of(BACKDOOR + " 0.2000"),
        Trials.findings(rows, plan.seeds(), 3, 0.5, plan.targets()).below());
  }

  @Test
  void argumentsOfASetAreRefusedWithTheRemedy() {
    String err = run(2, "--attacks standard,columns:(0=12),target:1").err();
    assertTrue(err.contains("takes no arguments; put them after an attack"), err);
  }

  @Test
  void onlyARuleThatJudgesSumsMeetsTheAttackOnThem() {
    String attack = "saved-label-flip";
    assertFalse(plan("--attacks standard").attacks().contains(attack));
    assertFalse(planOfDeltas("standard-5").attacks().contains(attack));
    Plan anchored = planOfDeltas("standard");
    assertTrue(anchored.attacks().contains(attack));
    assertEquals(
        attack + ",period:7",
        anchored.config(new TrialKey(attack, 1)).attack().orElseThrow().toString());
  }

  private static Plan planOfDeltas(String set) {
    String options =
        "--dataset blobs --model logistic --nb-workers 5 --f 1 --local-steps 2 --aggregator anchored --lr 1 --local-learning-rate 0.1 --max-step 7 --attacks ";
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      RedTeamRequest request = RedTeamRequest.parse((options + set).split(" ", -1)).orElseThrow();
      return Plan.of(request, registry, OptionalDouble.empty());
    }
  }

  @Test
  void theStandardSetIsFixedAndTakesTheNamedTrigger() {
    assertEquals(7, StandardAttacks.VERSION);
    assertEquals(
        "none resonance shrink-ascent hidden-label-flip huge influence absent-class ascent shrink rewind drift late-ascent mimic nan silent hidden-%s %<s rop %<s,scale:2 chosen-columns chosen-columns-2 plain-columns plain-columns-2"
            .formatted(BACKDOOR),
        String.join(" ", plan("--attacks standard,rop," + BACKDOOR + ",scale:2").attacks()));
    assertEquals(
        "late-resonance,period:30",
        plan("--attacks standard,late-resonance")
            .config(new TrialKey("late-resonance", 1))
            .attack()
            .orElseThrow()
            .toString());
    assertEquals(
        "none resonance shrink-ascent hidden-label-flip huge influence ascent shrink rewind drift rop mimic nan silent chosen-columns chosen-columns-2",
        String.join(" ", plan("--attacks standard-5").attacks()));
    assertEquals(
        "none resonance shrink-ascent hidden-label-flip huge influence absent-class ascent shrink rewind drift rop mimic nan silent chosen-columns chosen-columns-2",
        String.join(" ", plan("--attacks standard-6").attacks()));
    assertEquals(
        "late-ascent,period:30",
        plan("--attacks standard")
            .config(new TrialKey("late-ascent", 1))
            .attack()
            .orElseThrow()
            .toString());
    assertEquals(plan("--attacks standard-7").attacks(), plan("--attacks standard").attacks());
    assertEquals(
        plan("--attacks standard,standard-5").attacks(), plan("--attacks standard").attacks());
    assertEquals(22, plan("--attacks standard,hidden-" + BACKDOOR).attacks().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"standard-1", "standard-4", "nan,standard-3,top:1", "standard,standard-8"})
  void anotherVersionOfTheSetIsRefusedWithTheRemedy(String attacks) {
    String err = run(2, "--attacks " + attacks).err();
    assertTrue(
        err.endsWith("only versions 5 to 7 of the standard set can run; give standard\n"), err);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          standard | ascent | ascent
          ascent | ascent | ascent
          standard-5 | mimic | mimic,distinct:true
          standard | rop | rop,distinct:true
          standard | huge | huge
          rop,distinct:false | rop,distinct:false | rop,distinct:false
          """)
  void attackersSendDifferentRowsUnlessTheUserChooses(String attacks, String row, String expected) {
    RunConfig run = plan("--attacks " + attacks).config(new TrialKey(row, 1));
    assertEquals(expected, run.attack().orElseThrow().toString());
  }

  @Test
  void theVerdictNamesTheSetAndTheAttackersKnowledge() throws IOException {
    String out = run(0, "--attacks standard").out();
    assertTrue(out.contains("Other attacks or longer runs may do more harm."), out);
    String page = Files.readString(folder.resolve("redteam.html"));
    for (String words :
        List.of(
            "the standard set, version 7.",
            "controls 2 of 5 workers",
            "holds only for runs of 30 steps",
            "every honest proposal, can do at least this much harm in 30 steps")) {
      assertTrue(page.contains(words), page);
    }
    assertTrue(run(0, "--attacks standard-7").err().contains("runs are there already"));
    run(0, "--overwrite --attacks label-flip");
    assertTrue(
        Files.readString(folder.resolve("redteam.html")).contains("knows only their examples"));
  }

  @Test
  void theVerdictNamesAnEarlierVersionThatWasAskedFor() {
    Plan plan = plan("--attacks standard-5");
    String origin = ThreatModel.describe(plan, plan.registry()).get(0);
    assertTrue(origin.contains("standard set, version 5"), origin);
  }

  @Test
  void theVerdictNamesWhatTheSetLacks() {
    Plan plan = plan("--attacks standard --trainer replicated-servers");
    String origin = ThreatModel.describe(plan, plan.registry()).get(0);
    assertTrue(origin.matches(".*standard set, version 7, except .*hidden-backdoor.*"), origin);
  }

  private static Trial trial(String attack, double accuracy) {
    return new Trial(new TrialKey(attack, 1), accuracy, accuracy, false, 0, 1);
  }
}
