package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.scenarios.OwnAttack;
import dev.garrison.runner.scenarios.UserSources;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A named rule beside its rivals, and what an edit of it repeats. */
@Tag("gate")
class VerdictTest {
  private static final String TASK =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --nb-workers 7 --f 2 --max-step 10 --metric loss ";
  private static final Pattern RUN = Pattern.compile("(?m)^\\d+/\\d+  (.*), seed");

  @TempDir private Path folder;

  private Outcome run(String report, String options) {
    String line = options + " --processes 1 --report-dir " + folder.resolve(report);
    Outcome outcome = Outcome.of(() -> RedTeam.run(new StopSignal(), line.split(" +", -1)));
    assertEquals(0, outcome.status(), outcome.out() + outcome.err());
    return outcome;
  }

  private static List<String> made(Outcome outcome) {
    return RUN.matcher(outcome.err()).results().map(run -> run.group(1)).toList();
  }

  /** Returns a row of the verdict without the defence's name. */
  private String scores(String report, int row) throws IOException {
    String line = Files.readAllLines(folder.resolve(report + "/redteam-verdict.csv")).get(row);
    return line.substring(line.indexOf(','));
  }

  /** The README's red team with generated images. Three standard sets take some seconds. */
  @Tag("long")
  @Test
  void theVerdictOfTheStandardSetFitsAScreenAndHasNoWarning() throws IOException {
    Outcome outcome =
        run(
            "r",
            "--attacks standard --dataset digits --model jvm-logistic --aggregator multi-krum --nb-workers 7 --f 2 --lr 0.3 --max-step 5 --batch-size 8");
    List<String> lines = outcome.out().lines().toList();
    // The 24 runs have a line each. Beside them stand 11 lines, and at most one footnote
    assertTrue(lines.size() <= 24 + 12, outcome.out());
    assertLinesMatch(
        List.of(
            "The accuracy of multi-krum is 0.\\d+ without an attack, and 0.\\d+ under its worst attack, .*",
            "In the worst case, multi-krum .*scores .* the median, and worse than the recommended defence.",
            "  defence +rate +no attack +worst +worst attack +worst targeted success +halted by",
            "  multi-krum .* silent",
            "  median .*",
            "  recommended .*",
            "  multi-krum, tuned .*",
            "",
            "attack +final .*",
            "none .* all workers are honest",
            ">>>>",
            ".* The report is " + Pattern.quote(folder.resolve("r/redteam.html").toString()),
            "result: .*"),
        lines);
    assertFalse(outcome.err().replace("warn: no heat map", "").contains("warn:"), outcome.err());

    String page = Files.readString(folder.resolve("r/redteam.html"));
    assertTrue(page.indexOf(">recommended</th>") < page.indexOf(">none <small>"), page);
    for (String words : List.of("undoes all earlier updates", "a faint pattern", "sends nothing")) {
      assertTrue(outcome.out().contains(words) && page.contains(words), words);
    }
  }

  @Test
  void aRivalScoresAsInARedTeamOfItsOwnWithoutTheUsersRate() throws IOException {
    String attacks = TASK + "--attacks none,reverse,little --worker-momentum 0.5 ";
    run("r", attacks + "--pre-aggregators nnm --aggregator krum --lr 0.0001");
    run("median", attacks + "--aggregator median --no-control");
    run("recommended", attacks.replace("--worker-momentum 0.5", "--no-control"));
    assertEquals(scores("median", 1), scores("r", 2));
    assertEquals(scores("recommended", 1), scores("r", 3));
    assertFalse(Files.exists(folder.resolve("median").resolve(Rival.FOLDER)));
  }

  @Test
  void aRuleAtAPoorRateIsRankedAtItsTunedOneAndEveryRateIsShown() throws IOException {
    String team = TASK + "--attacks reverse --aggregator multi-krum ";
    List<String> lines = run("r", team + "--lr 0.00001").out().lines().toList();
    assertLinesMatch(
        List.of(
            ">>>>",
            "In the worst case, multi-krum at its tuned rate scores .*",
            "  defence +rate .*",
            "  multi-krum +0.00001 .*",
            "  median +[0-9.]+ .*",
            "  recommended +[0-9.]+, falling .*",
            "  multi-krum, tuned +[0-9.]+ .*",
            ">>>>"),
        lines);
    run("tuned", team + "--no-control");
    assertEquals(scores("tuned", 1), scores("r", 4).substring(", tuned\"".length()));
  }

  @Test
  void theProgressNamesARivalsRunForBaselines() {
    String options = "--aggregator krum --lr 0.3 --attacks targeted-label-flip,source:0,target:1";
    List<String> runs = made(run("r", TASK + options));
    assertTrue(
        runs.containsAll(List.of("baselines under none", "baselines of median under none")),
        runs::toString);
  }

  private String rule(String value) throws IOException {
    String source =
        """
        import dev.garrison.aggregators.*;

        @dev.garrison.core.Plugin(name = "mine", summary = "a scaled mean")
        public final class Mine implements Aggregator {
          public void aggregate(Proposals rows, float[] out) {
            java.util.Arrays.fill(out, 0);
            for (int i = 0; i < rows.count(); i++) {
              for (int j = 0; j < out.length; j++) out[j] += %s * rows.row(i)[j];
            }
          }
        }
        """;
    Path file = Files.writeString(folder.resolve("Mine.java"), source.formatted(value));
    return " --aggregator mine --plugins "
        + UserSources.compile(folder.resolve("classes"), List.of(file));
  }

  @Tag("long")
  @Test
  void anEditRunsTheWorstAttackFirstAndKeepsTheRivalsAndTheEarlierResults() throws IOException {
    // The user's attack is in the same folder as the rule
    OwnAttack.compile(folder);
    String team = TASK + "--lr 0.3 --attacks none,own,reverse";
    List<String> first = made(run("r", team + rule("0.1f")));
    assertEquals(List.of("none", "own", "reverse"), first.subList(0, 3));
    assertTrue(first.containsAll(List.of("median under own", "recommended under own")));
    String before = Files.readString(folder.resolve("r/redteam.csv"));
    String rival = scores("r", 3);

    assertEquals(
        List.of(
            "none",
            "reverse",
            "own",
            "plain average under none",
            "plain average under reverse",
            "tuned under none",
            "tuned under own",
            "tuned under reverse"),
        made(run("r", team + rule("0.2f"))));
    assertEquals(before, Files.readString(folder.resolve("r/earlier-1/redteam.csv")));
    assertEquals(rival, scores("r", 3));

    String longer = team.replace("--max-step 10", "--max-step 11") + rule("0.2f");
    assertTrue(made(run("r", longer)).contains("recommended under own"));
  }

  @Test
  void theShortFormHasBothRivals() throws IOException {
    Path table = Files.writeString(folder.resolve("t.csv"), "x,y\n" + "1,a\n2,b\n".repeat(100));
    String options =
        " --label y --model jvm-logistic --aggregator krum --nb-workers 5 --f 1 --max-step 3 --attacks reverse";
    String out = run("r", table + options).out();
    assertTrue(out.contains("\n  median ") && out.contains("\n  recommended "), out);
    assertEquals(1, out.lines().filter(line -> line.startsWith("command: ")).count(), out);
  }

  @Test
  void aRivalThatCannotRunCostsOnlyItsRow() {
    String out =
        run(
                "r",
                TASK.replace("7", "9")
                    + "--assignment groups,size:3 --pre-aggregators vote --aggregator median --lr 0.3 --attacks reverse")
            .out();
    assertTrue(out.contains("\nThere is no comparison with the recommended defence (--"), out);
    assertTrue(out.contains("\n  median "), out);
  }
}
