package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the scripts of bin/reproduce do where a program they call does not do its part. */
@Tag("gate")
class ReproduceScriptsTest {
  @TempDir private Path bin;

  private void stub(String program, String body) throws IOException {
    Path file = Files.writeString(bin.resolve(program), "#!/bin/sh\n" + body + "\n");
    assertTrue(file.toFile().setExecutable(true));
  }

  private void stubRuns(int epochs) throws IOException {
    stub("signsgd", "true");
    stub(
        "sweep",
        "sed 's/\t.*/\tresult: epoch=%d test-loss=0.7 test-acc=0.5000 dir=x/' \"$2\""
            .formatted(epochs));
  }

  private Outcome run(String script, String... words) throws Exception {
    for (String file : List.of(script, "study.sh")) {
      Files.copy(
          Path.of("..", "bin", "studies", file),
          Files.createDirectories(bin.resolve("studies")).resolve(file),
          StandardCopyOption.REPLACE_EXISTING);
    }
    List<String> command =
        new ArrayList<>(List.of("bash", bin.resolve("studies/" + script).toString()));
    command.addAll(List.of(words));
    return Outcome.of(new ProcessBuilder(command).directory(bin.toFile()));
  }

  @Test
  void aRunThatWasStoppedIsNoResultOfTheStudy() throws Exception {
    stubRuns(8);
    Outcome outcome = run("signsgd", "--only", "logreg", "--seeds", "1");
    assertEquals(1, outcome.status(), outcome.err());
    assertEquals(
        List.of(
            "error: logreg, clean, distsgd, seed 1: stopped before epoch 80; the same command goes"
                + " on from there"),
        outcome.err().lines().skip(2).toList());
    // Nor has it begun a row, into which the error would run on a terminal
    assertEquals("", outcome.out());
  }

  @Test
  void aFinishedRunIsAResultOfTheStudy() throws Exception {
    stubRuns(80);
    stub("plot", "echo figure");
    Outcome outcome = run("signsgd", "--only", "logreg", "--seeds", "2");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains("| clean | 50.0 ± 0.0 | 95.3 |"), outcome.out());
  }

  @Test
  void theStudySaysItsCostBeforeItsFirstRun() throws Exception {
    stub("signsgd", "true");
    stub("sweep", "echo 'error: a real run' >&2; exit 1");
    Outcome outcome = run("signsgd", "--only", "logreg,mnist", "--seeds", "3");
    // 27 cells of logreg, and the 11 published ones of MNIST
    assertTrue(
        outcome.err().matches("measuring .*\ncost: 114 runs, roughly .*\nerror: a real run\n"),
        outcome.err());
  }

  @Test
  void theComparisonShowsTheWorstAttack() throws Exception {
    stub(
        "sweep",
        """
        echo rule,f,gamma,attack,best,final
        echo trimmed-mean,2,0,sign-flip,0.9,0.5
        echo trimmed-mean,2,0,optimal-empire,0.61,0.5
        echo trimmed-mean,2,0,optimal-little,0.9,0.5
        """);
    Outcome outcome = run("comparison", "5", "--f", "2", "--gamma", "0", "--csv", "all.csv");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains("| 0 | 0.61 optimal-empire |"), outcome.out());
    assertEquals(
        "trimmed-mean,2,0,sign-flip,0.9,0.5", Files.readAllLines(bin.resolve("all.csv")).get(1));
  }

  @Test
  void aSelectionOfCellsReachesTheGridWithTheStudysName() throws Exception {
    Path grids = Files.createDirectories(bin.resolve("examples/published"));
    Files.createFile(grids.resolve("aggregathor.json"));
    Files.createFile(grids.resolve("aggregathor-learning.json"));
    Path script =
        Files.copy(
            Path.of("../bin/reproduce"),
            Files.createDirectory(bin.resolve("bin")).resolve("reproduce"));
    stub("bin/sweep", "basename \"$1\"");
    assertEquals(
        new Outcome(0, "aggregathor.json\naggregathor-learning.json\n", ""),
        Outcome.of(new ProcessBuilder(script.toString(), "aggregathor")));
    assertEquals(
        new Outcome(0, "aggregathor.json\n", ""),
        Outcome.of(
            new ProcessBuilder(script.toString(), "aggregathor", "--where", "experiment=mnist")));
  }

  @Test
  void thePartsOfMajorityVoteReachTheirStudies() throws Exception {
    Files.createDirectories(bin.resolve("bin/studies"));
    Files.createFile(
        Files.createDirectories(bin.resolve("examples/published")).resolve("majority-vote.json"));
    Path script = Files.copy(Path.of("../bin/reproduce"), bin.resolve("bin/reproduce"));
    stub("bin/sweep", "basename \"$1\"");
    stub("bin/studies/sign-traffic", "echo \"traffic $*\"");
    assertEquals(
        new Outcome(0, "traffic bytes\nmajority-vote.json\ntraffic link\n", ""),
        Outcome.of(
            new ProcessBuilder(
                script.toString(), "majority-vote", "bytes", "adversaries", "link")));
    assertEquals(
        new Outcome(0, "majority-vote.json\n", ""),
        Outcome.of(new ProcessBuilder(script.toString(), "majority-vote", "adversaries")));
  }
}
