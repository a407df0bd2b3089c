package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.NotesFile;
import dev.garrison.results.records.NotesFile.Row;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a rule and an attack that note numbers, from outside the project. */
@Tag("gate")
class PluginNotesTest {
  private static final String PROBED = " --nb-real-byz-workers 2 --attack probing";

  @TempDir private static Path classes;
  @TempDir private Path dir;

  @BeforeAll
  static void compile() throws IOException {
    UserSources.compile(classes, MoreFiles.listFiles(Path.of("src/test/resources/noting")));
  }

  private Outcome run(int steps, String options) {
    Outcome outcome =
        Runs.run(
            "--dataset blobs,features:4,classes:3 --model jvm-logistic --nb-workers 9 --f 2 --lr 0.3 --no-progress --plugins %s --checkpoint-dir %s --until-step %d %s"
                .formatted(classes, dir, steps, options)
                .split(" "));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private List<Row> rows(String name) {
    List<Row> rows = new ArrayList<>();
    NotesFile.read(dir, rows::add);
    return rows.stream().filter(row -> row.name().equals(name)).toList();
  }

  @Test
  void onlyRealStepsCountAndAResumeRepeatsNone() throws IOException {
    String options =
        "--aggregator noting,skip:1 --pre-aggregators nnm --nb-real-byz-workers 2 --attack optimal-little,distinct:false";
    run(3, options);
    // A killed run leaves rows beyond its checkpoint, the last of them cut off.
    Files.writeString(dir.resolve(NotesFile.NAME), "4,norm,,,9.0\n5,no", StandardOpenOption.APPEND);
    run(5, options);

    List<StepMetrics> steps = new ArrayList<>();
    MetricsFile.read(dir.resolve("metrics.csv"), steps::add);
    assertTrue(steps.get(0).defenceRuns() > 1);
    assertEquals(List.of(1L, 3L, 4L, 5L), rows("norm").stream().map(Row::step).toList());
    for (Row row : rows("norm")) {
      // The run sums its own norm in float.
      assertEquals(steps.get((int) row.step() - 1).gradientNorm(), row.value(), 1e-6);
    }
    assertEquals(4 * 9, rows("id").size());
    String report = Files.readString(dir.resolve("report.html"));
    assertTrue(report.contains("Notes of the rule") && report.contains("Byzantine mean"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--byzantine-placement anew", "--trainer replicated-servers"})
  void eachNumberHasItsWorkerAndThatWorkersRoleAtTheStep(String options) {
    run(3, "--aggregator noting " + options + PROBED);

    assertEquals(List.of(0.0, 1.0, 2.0), rows("attack/step").stream().map(Row::value).toList());
    assertEquals(List.of(), rows("attack/norm"), "the rule's notes in the attack's trials");
    List<Row> forged = rows("attack/id");
    assertEquals(3 * 2, forged.size());
    assertEquals(3 * 2, rows("id").stream().filter(Row::byzantine).count());
    for (Row row : rows("id")) {
      assertEquals(row.worker(), row.value());
      assertEquals(
          forged.contains(new Row(row.step(), "attack/id", row.worker(), true, row.value())),
          row.byzantine());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"noting)", "(gas,rule:noting))", "noting) --no-plugin-checks"})
  void peersSayThatTheyRecordNothing(String rule) {
    String err =
        run(1, "--trainer peer-to-peer,graph:complete,algorithm:(robust,rule:" + rule + PROBED)
            .err();
    assertEquals(1, err.lines().filter(line -> line.contains("notes are ignored")).count(), err);
    assertFalse(Files.exists(dir.resolve(NotesFile.NAME)));
  }
}
