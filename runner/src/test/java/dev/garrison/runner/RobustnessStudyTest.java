package dev.garrison.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The studies of all rules, with a stub that records the commands of their red teams. */
class RobustnessStudyTest {
  @TempDir private Path root;
  private Path bin;

  private void stub(String program, String body) throws IOException {
    Path file = Files.writeString(bin.resolve(program), "#!/bin/sh\n" + body + "\n");
    assertTrue(file.toFile().setExecutable(true));
  }

  @BeforeEach
  void install() throws IOException {
    bin = Files.createDirectory(root.resolve("bin"));
    stub("plot", "echo \"$*\" >plotted");
    stub(
        "sweep",
        """
        grep -v broken "$2" | while IFS='\t' read -r name command; do
          ./$command && echo "$name\tresult:"
        done
        ! grep -q broken "$2"
        """);
    Path studies = Files.createDirectory(bin.resolve("studies"));
    for (String file :
        List.of(
            "robustness",
            "defences",
            "recommendation",
            "recommendation.awk",
            "study.sh",
            "redteams.sh")) {
      Files.copy(Path.of("../bin/studies", file), studies.resolve(file));
    }
  }

  @Test
  @Tag("gate")
  void ranksDefencesByTheirWorstAccuracyOnHeterogeneousData() throws Exception {
    stub(
        "redteam",
        """
        echo "$*" >>calls
        for dir; do :; done
        mkdir -p "$dir"
        case $dir in
          */dirichlet/nnm*) worst=0.7,,0.6,0.8,,0 ;;
          */dirichlet/*) worst=0,,0,0,,2 ;;
          *) worst=0.4,,0,0.8,,1 ;;
        esac
        printf '%s\\n' head none,2,0.3 min-max,2,0.9 reverse,2,$worst >"$dir/redteam-attacks.csv"
        printf '%s\\n' head backdoor,1,0.5,0.01, backdoor,2,0.7,0.03, backdoor,3,,, 'rop,1,,,a remark' \\
          >"$dir/redteam-details.csv"
        """);
    String only = "decode,scc,tau:auto,broken,nnm+median";
    Outcome outcome =
        Outcome.of(
            new ProcessBuilder("bash", "studies/defences", "1", "--only", only, "--results", "r")
                .directory(bin.toFile()));
    assertEquals(1, outcome.status(), outcome.err());
    assertEquals(
        List.of(
            "| `nnm median` | 30 | 40 (0–80) `reverse` | 60 | 30 | 70 (60–80) `reverse` | 60 |",
            "| `scc,tau:auto` | 30 | 40 (0–80) `reverse` | 60 | 30 | diverges: `reverse` | 60 |",
            "| `decode` | 30 | 40 (0–80) `reverse` | 60 | – | – | – |"),
        outcome.out().lines().filter(line -> line.startsWith("| `")).toList());
    assertTrue(outcome.out().contains("at most 2%"), outcome.out());
    assertTrue(outcome.out().contains("dirichlet/broken failed"), outcome.out());
    String plotted = Files.readString(bin.resolve("plotted"));
    assertTrue(plotted.startsWith("redteams r/iid/nnm+median r/dirichlet/nnm+median "), plotted);
    assertCallsTrain(5);
  }

  @Test
  void theRecommendationRanksByTheWorstAttacksMeanOverSeeds() throws Exception {
    stub("garrison", "touch schema.json");
    Files.copy(
        Path.of("../examples/recommendation/tables.sh"),
        Files.createDirectories(root.resolve("examples/recommendation")).resolve("tables.sh"));
    stub(
        "redteam",
        """
        for dir; do :; done
        mkdir -p "$dir"
        case $dir in */nnm*) x=0.7 ;; *) x=0 ;; esac
        printf '%s\\n' head none,1,,,0.9,0.1,,,0.8,,0.6 none,2,,,0.7,0.1,,,0.6,,0.4 \\
          rop,1,,,0.8,0.1,,,0.2,,0.5 little,1,,,0.5,0.1,,,0.5,,0.2 little,2,,,$x,,,,,, \\
          >"$dir/redteam-scores.csv"
        printf '%s\\n' head backdoor,1,0.5,0.01, backdoor,2,0.7,0.03, >"$dir/redteam-details.csv"
        """);
    ProcessBuilder study =
        new ProcessBuilder(
                "bash", "studies/recommendation", "--only", "caf,nnm+median", "--results", "r")
            .directory(bin.toFile());
    study.environment().put("GARRISON_DATA_DIR", root.toString());
    Outcome refused = Outcome.of(study);
    assertEquals(2, refused.status());
    assertTrue(refused.err().contains("has no spambase/spambase.data"), refused.err());

    for (String file :
        List.of(
            "spambase/spambase.data",
            "examples/heart/mapping.json",
            "heart/processed.cleveland.data",
            "heart/processed.hungarian.data",
            "heart/processed.switzerland.data",
            "heart/processed.va.data")) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.writeString(root.resolve(file), "1,0\n2,0\n3,1\n");
    }
    Outcome outcome = Outcome.of(study);
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(
        List.of(
            "| `nnm median` | 80 / 60 | 80 / 60 | 80 / 60 | 80 / 60 |",
            "| `caf` | 80 / 25 | 80 / 25 | 80 / 25 | 80 / 25 |",
            "| a constant answer | 10 | 10 | 10 | 10 |",
            "| `nnm median` | 70 / 20 | 70 / 20 | 50 / 10 | 60 | 60 |",
            "| `caf` | 70 / 20 | 70 / 20 | 50 / 10 | 60 | 60 |"),
        outcome.out().lines().filter(line -> line.matches("\\| [`a].*")).toList());
  }

  private void assertCallsTrain(int count) throws IOException {
    List<String> calls = Files.readAllLines(bin.resolve("calls"));
    assertEquals(count, calls.size());
    for (String call : calls) {
      Outcome trained =
          Runs.run(RunFiles.words(call.replaceFirst("--seeds .*", "--checkpoint-dir -")));
      assertEquals(0, trained.status(), trained.err());
    }
  }

  @Test
  void givesRulesOptionsThatFitAndNamesWhatItSkips() throws Exception {
    stub(
        "redteam",
        """
        echo "$*" >>calls
        for dir; do :; done
        mkdir -p "$dir"
        printf 'head\\nnone,1,0.9\\nzero,1,0.8\\n' >"$dir/redteam-attacks.csv"
        """);
    Outcome outcome =
        Outcome.of(
            new ProcessBuilder("bash", "studies/robustness", "1", "--only", "decode,in-parts")
                .directory(bin.toFile()));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains("skipped with worker momentum"), outcome.out());
    assertCallsTrain(3);
    Outcome partial =
        Outcome.of(
            new ProcessBuilder("bash", "studies/robustness", "--only", "broken,median")
                .directory(bin.toFile()));
    assertEquals(1, partial.status(), partial.err());
    assertTrue(partial.out().contains("| median | 90.0 |"), partial.out());
    assertTrue(partial.out().contains("broken, worker momentum 0 failed"), partial.out());
  }
}
