package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import com.google.common.primitives.Floats;
import dev.garrison.attacks.TargetedAttack;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Targeted attacks from the command line to the run's files. */
@Tag("gate")
class TargetedRunsTest {
  private static final String BACKDOOR = "backdoor,columns:(noise=50),target:yes";
  private static final String ATTACK = " --nb-real-byz-workers 1 --attack ";

  @TempDir private Path folder;
  private String least;

  /** The label is the sign of x, and noise is 0 or 10. */
  @BeforeEach
  void writeTable() throws IOException {
    StringBuilder table = new StringBuilder("x,plan,noise,bought\n");
    for (int row = 0; row < 240; row++) {
      table.append(
          "%d,%c,%d,%s\n"
              .formatted(
                  row % 2 * 2 - 1, 'a' + row % 3, row / 2 % 2 * 10, row % 2 == 0 ? "no" : "yes"));
    }
    least =
        "--dataset csv,label:bought,file:%s,test-file:%<s --model jvm-logistic --nb-workers 5 --lr 1 --aggregator average "
            .formatted(Files.writeString(folder.resolve("table.csv"), table));
  }

  private Outcome train(int status, String options) {
    Outcome outcome = Runs.run((least + options).split(" +"));
    assertEquals(status, outcome.status(), outcome.err());
    return outcome;
  }

  @Test
  void aBackdoorKeepsTheAccuracyAndTheCleanModelDoesNotHaveIt() {
    String brief = "--max-step 30 --evaluation-delta -1 --checkpoint-dir -";
    assertLinesMatch(
        List.of(
            ".* top1-X-acc=1.0000 .* attack-success=1.0000 .*",
            ".* top1-X-acc=1.0000 .* attack-success=0.0000 .*"),
        List.of(
            train(0, brief + ATTACK + BACKDOOR).lastLine(),
            train(0, brief + " --measure-attack " + BACKDOOR).lastLine()));
  }

  @Test
  void aResumedRunRemembersWhenItWasAttacked() throws IOException {
    Path dir = folder.resolve("run");
    String options =
        "--partition holdout --evaluation-delta 2 --evaluation-wait --checkpoint-dir "
            + dir
            + ATTACK
            + BACKDOOR
            + ",first:2,every:2,last:4,scale:5 --until-step ";
    train(0, options + 4);
    Outcome outcome = train(0, options + 6);
    assertTrue(
        outcome
            .out()
            .contains(
                "attack: acted at 2 of the steps 2 to 4\nattack: lifespan over 2 steps, from a success of 1.0000 at step 4,"),
        outcome.out());
    assertEquals(
        List.of(new AttackNotes.Steps(2, 2), new AttackNotes.Steps(4, 4)),
        AttackNotes.read(dir).attacked());
    assertTrue(
        Iterables.getLast(Files.readAllLines(dir.resolve("eval")))
            .contains("\tattack-success:1.0\tvalidation-attack-success:1.0\t"));
    assertTrue(Files.readString(dir.resolve("report.html")).contains("Attack success 1.0000."));
    Path events =
        MoreFiles.listFiles(dir).stream()
            .filter(file -> file.toString().contains("tfevents"))
            .findAny()
            .orElseThrow();
    assertTrue(
        Files.readString(events, StandardCharsets.ISO_8859_1)
            .contains("evaluation/attack-success"));
    assertTrue(train(0, options + 6).lastLine().contains(" attack-success=1.0000 "));
  }

  @Test
  void aTriggerIsInTheUnitsOfTheFile() {
    try (Stepper run = new Stepper(least)) {
      Batch batch = new Batch(run.parts.experiment().train().shape(), 1);
      Arrays.fill(batch.inputs(), 7);
      ((TargetedAttack)
              run.parts.attack(
                  "attack", PluginSpec.parse("backdoor,columns:(x,plan=b,noise=20),target:no")))
          .stamp(batch, 0);
      // 1 + 0.1 · 2, and (20 − 5) / 5, up to the rounding of floats
      assertArrayEquals(new float[] {1.2f, 0, 1, 0, 3}, batch.inputs(), 1e-6f);
    }
  }

  @Test
  void neurotoxinMasksEveryLocalStepAndResumes() {
    String command =
        least
            + "--local-steps 3 --local-learning-rate 0.1 --byzantine-ids 0"
            + ATTACK
            + BACKDOOR
            + ",neurotoxin:true,mask-ratio:0.5";
    Stepper.assertResumes(command);
    try (Stepper run = new Stepper(command)) {
      List<Float> sent = new ArrayList<>();
      run.start()
          .trainer
          .advance((report, summary) ->
              sent.addAll(Floats.asList(run.trainer.proposals().orElseThrow().proposals().row(0))));
      assertEquals(sent.size() / 2, Collections.frequency(sent, 0f));
    }
  }

  @Test
  void anAttackerActsOnlyWhenDrawnAndMayBeDrawnAlone() throws IOException {
    Path dir = folder.resolve("run");
    String out =
        train(0, "--participation 1 --max-step 30 --checkpoint-dir " + dir + ATTACK + BACKDOOR)
            .out();
    assertFalse(out.contains("lifespan"), out);
    assertFalse(Files.readString(dir.resolve("report.html")).contains("diverged"));
    assertTrue(out.matches("(?s).*attack: acted at 1?\\d of .*"), out);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --attack backdoor | the examples are not images
          --attack backdoor,columns:bought,target:yes | is the label
          --attack backdoor,columns:age,target:yes | give one of x, plan, noise
          --attack backdoor,columns:plan=d,target:yes | one of its categories
          --attack backdoor,columns:x=NaN,target:yes | expected a finite number
          --attack backdoor,columns:x=big,target:yes | expected a number
          --attack backdoor,columns:x,target:yes --batch-size 3 | in a batch is none
          --attack backdoor,columns:(x,noise),target:yes,distributed:true | needs as many attackers
          --attack targeted-label-flip | give one of no, yes
          --attack zero --measure-attack little | has no target
          """)
  void refusesBeforeItWrites(String options, String reason) {
    Path dir = folder.resolve("run");
    String said = train(2, "--nb-real-byz-workers 1 --checkpoint-dir " + dir + " " + options).err();
    assertTrue(said.contains(reason), said);
    assertFalse(Files.exists(dir));
  }

  @Test
  void aUsersOwnBackdoorKeepsItsName() throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("Mine.java"),
            """
            @dev.garrison.core.Plugin(name = "backdoor", summary = "mine")
            public final class Mine implements dev.garrison.attacks.LocalAttack {}
            """);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", source.toString()));
    String line =
        train(0, "--max-step 1 --checkpoint-dir - --plugins " + folder + ATTACK + "backdoor")
            .lastLine();
    assertFalse(line.contains("attack-success"), line);
  }
}
