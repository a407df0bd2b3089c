package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.redteam.RedTeam;
import dev.garrison.compare.redteam.RedTeamResult;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sweep's queries read the runs that a red team keeps. */
@Tag("gate")
class RedTeamQueryTest {
  @TempDir private Path folder;

  private void redTeam(String more) {
    redTeam(folder, more);
  }

  private static void redTeam(Path folder, String more) {
    String words =
        "--dataset digits --model jvm-logistic --nb-workers 5 --f 1 --aggregator median --lr 0.5 --max-step 6"
            + " --evaluation-delta 3 --no-progress --processes 1 --report-dir "
            + folder
            + " "
            + more;
    Outcome outcome = Outcome.of(() -> RedTeam.run(new StopSignal(), words.split(" ", -1)));
    assertEquals(0, outcome.status(), outcome.err());
  }

  private Outcome query(String more) {
    return Outcome.of(
        () -> Sweep.run(new StopSignal(), ("query " + folder + " " + more).split(" ", -1)));
  }

  private List<String> curves() throws IOException {
    Outcome drawn = query("--figure curves --columns defence --out " + folder.resolve("curves"));
    assertEquals(0, drawn.status(), drawn.err());
    return Files.readAllLines(folder.resolve("curves.csv"));
  }

  @Test
  void curvesEndAtTheRedTeamsScoresAndLoseRunsThatWereReplaced() throws IOException {
    redTeam("--attacks none,reverse --seeds 2");
    double mean =
        RedTeamResult.read(folder).stream()
            .filter(run -> run.attack().equals("reverse"))
            .mapToDouble(RedTeamResult::accuracy)
            .average()
            .orElseThrow();
    List<String> lines = curves();
    // A heading, and three evaluations of the defence and of its control under two attacks
    assertEquals(1 + 3 * 2 * 2, lines.size(), lines.toString());
    String last = "reverse,defence,6," + TextTable.number(mean) + ",";
    assertTrue(lines.stream().anyMatch(line -> line.startsWith(last)), lines.toString());

    redTeam("--attacks nan --no-control --overwrite");
    assertEquals(1 + 3, curves().size());
  }

  @Test
  void aComparisonOfAnEarlierReleaseHasItsDefencesByLine() throws IOException {
    redTeam(folder.resolve("1"), "--attacks none,reverse --no-control");
    Files.writeString(folder.resolve("defences.txt"), "ours\n");
    assertEquals(1 + 3 * 2, curves().size());
    Outcome worst = query("--where attack=worst defence=ours --as csv");
    assertEquals(2, worst.out().lines().count(), worst.out() + worst.err());
  }

  @Test
  void drawsTheFinalScoresAlongAnAxis() throws IOException {
    redTeam("--attacks none,reverse --no-control");
    String figure = "--figure curves --columns defence --out " + folder.resolve("along");
    Outcome drawn = query(figure + " --against attack --metric rejected-honest");
    assertEquals(0, drawn.status(), drawn.err());
    List<String> lines = Files.readAllLines(folder.resolve("along.csv"));
    assertEquals(3, lines.size(), lines.toString());
    assertTrue(lines.getLast().startsWith("reverse,1,0.0000"), lines.toString());
    assertEquals(2, query(figure + " --against f").status());
    assertEquals(2, query("--against attack").status());
  }

  @Test
  void refusesWhatWasNotKept() throws IOException {
    redTeam("--attacks none --no-control");
    Outcome steps = query("--metric train-loss");
    assertEquals(2, steps.status());
    assertTrue(steps.err().contains("keeps only its runs' evaluations and notes"), steps.err());

    MoreFiles.deleteRecursively(
        folder.resolve("redteam-runs"), RecursiveDeleteOption.ALLOW_INSECURE);
    Outcome earlier = query("--figure curves");
    assertEquals(2, earlier.status());
    assertTrue(earlier.err().contains("has no curves"), earlier.err());
  }
}
