package dev.garrison.runner.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What runs say about their models, on the console, in their files and on their pages. */
@Tag("gate")
class VerdictTest {
  @TempDir Path folder;

  /** The last rows have a large x, and the class that is marked up. */
  private Path table(String name, int rows, int positives, int sign) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder text = new StringBuilder("x,fraud\n");
    for (int row = 0; row < rows; row++) {
      boolean fraud = row >= rows - positives;
      text.append(sign * (random.nextGaussian() + (fraud ? 2 : -2)))
          .append(fraud ? ",yes<b>\n" : ",no\n");
    }
    return Files.writeString(folder.resolve(name), text);
  }

  private String rare() throws IOException {
    return "--dataset csv,file:%1$s,test-file:%1$s,label:fraud --model jvm-logistic --nb-workers 7 "
        .formatted(table("rare.csv", 3000, 30, 1));
  }

  private static Outcome train(String options) {
    Outcome outcome = Runs.run(RunFiles.words(options));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static void assertInOrder(String text, String... parts) {
    int from = 0;
    for (String part : parts) {
      from = text.indexOf(part, from);
      assertTrue(from >= 0, () -> part + " in " + text.replaceAll("base64,[^\"]*", ""));
    }
  }

  private static String page(Path dir) throws IOException {
    return RunPage.of(dir).orElseThrow().toString();
  }

  @Test
  void theReportsTitleNamesTheWholeChain() throws IOException {
    Path dir = folder.resolve("run");
    train(
        "--dataset blobs --nb-workers 5 --f 1 --pre-aggregators clipping,threshold:1 winsorize --aggregator caf --lr 0.1 --max-step 1 --checkpoint-dir "
            + dir);
    assertInOrder(page(dir), "<h1>blobs: clipping + winsorize + caf, no attack</h1>");
  }

  @Test
  void aMedianThatErasesARareClassIsCalledUselessEverywhere() throws IOException {
    Path dir = folder.resolve("run");
    String command =
        rare() + "--aggregator median --f 1 --lr 0.5 --until-step 100 --checkpoint-dir " + dir;
    Outcome outcome = train(command);
    assertInOrder(
        outcome.err(),
        "warn: the rare class \"yes<b>\" (1.0%",
        "median",
        "--worker-momentum 0.9, or --batch-size 200, or --class-weights balanced");
    for (Outcome told : List.of(outcome, train(command))) {
      assertInOrder(
          told.out(),
          "this model is useless",
          "never predicts",
          "try --class-weights balanced",
          "result: step=100 top1-X-acc=0.9900 loss=",
          "baseline-accuracy=0.9900 balanced-accuracy=0.5000",
          "useless=1");
    }
    assertInOrder(
        page(dir),
        "<h1>rare.csv (label fraud)",
        "This model is useless",
        "against 0.9900",
        "try --class-weights balanced",
        "The rare class",
        "Confusion matrix",
        ">2970<",
        ">0<",
        ">30<",
        ">0<",
        "ROC");
    assertFalse(page(dir).contains("yes<b>"));
    assertInOrder(
        Iterables.getLast(Files.readAllLines(dir.resolve("eval"))),
        "\t100\ttop1-X-acc:0.99\tloss:",
        "\trecall-yes_b_:0.0");
    try (DirectoryStream<Path> events = Files.newDirectoryStream(dir, "events.*")) {
      assertInOrder(
          new String(Files.readAllBytes(Iterables.getOnlyElement(events)), UTF_8),
          "evaluation/balanced-accuracy",
          "evaluation/auc");
    }

    Files.writeString(dir.resolve(Scorecard.FILE), "{");
    assertInOrder(page(dir), "This model is useless", "scores.json: is damaged");
    // Earlier releases left only the counts per class
    Files.delete(dir.resolve(Scorecard.FILE));
    assertInOrder(page(dir), "This model is useless", "Scores per class");
    assertFalse(page(dir).contains("Confusion matrix"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--worker-momentum 0.9", "--batch-size 200", "--class-weights balanced"})
  void eachRemedyFindsTheClassAndEndsTheWarning(String remedy) throws IOException {
    Outcome outcome =
        train(
            rare()
                + "--aggregator median --f 1 --lr 0.5 --max-step 100 --checkpoint-dir - "
                + remedy);
    assertFalse(outcome.err().contains("rare class"), outcome.err());
    assertFalse(outcome.out().contains("useless"), outcome.out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --aggregator average --f 1 |
          --aggregator trimmed-mean --f 0 |
          --trainer peer-to-peer,algorithm:(robust,rule:average) |
          --aggregator median --local-steps 5 --local-learning-rate fixed |
          --trainer peer-to-peer |
          --aggregator multi-krum --f 1 | multi-krum
          --aggregator cge --f 1 --trainer asynchronous | cge
          --aggregator caf --f 1 --trainer replicated-servers | caf
          --aggregator trimmed-mean --f 1 --pre-aggregators nnm | nnm + trimmed-mean
          --aggregator average --pre-aggregators nnm --f 1 | nnm
          --trainer peer-to-peer,algorithm:robust --f 1 | median
          """)
  void everyTrainerScoresAndOnlyRulesThatRejectOutliersWarn(String options, String rules)
      throws IOException {
    Outcome outcome = train(rare() + "--max-step 1 --checkpoint-dir - " + options);
    assertInOrder(outcome.lastLine(), " baseline-accuracy=0.9900 balanced-accuracy=", " auc=");
    assertEquals(
        rules != null,
        outcome.err().contains(rules == null ? "rare class" : "so " + rules + " may"),
        outcome.err());
  }

  @Test
  void aClassThatFewWorkersHaveIsWarnedOfDespiteMomentum() throws IOException {
    Outcome outcome =
        train(
            rare()
                + "--aggregator median --partition sorted --worker-momentum 0.9 --max-step 1 --checkpoint-dir -");
    assertInOrder(outcome.err(), "only 1 of 7 workers have examples of the rare class");
  }

  @Test
  void anUndertrainedRegressionIsScoredInTheLabelsUnitsAndNotedAfterAResume() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("prices.csv"), "x,price\n" + "0,100.5\n1,700.5\n".repeat(20));
    Path dir = folder.resolve("run");
    String command =
        "--dataset csv,file:%1$s,test-file:%1$s,label:price,task:regression --model linregnet --aggregator average --nb-workers 1 --lr 0.005 --checkpoint-dir %2$s --max-step 30"
            .formatted(file, dir);
    assertFalse(train(command).out().contains("still falling"));
    assertInOrder(
        train(command).out(),
        "always answering 400.500",
        "\nnote: the training loss was still falling",
        " rmse=",
        " r2=",
        " baseline-rmse=300.000");
    assertInOrder(page(dir), "Test RMSE", "against 300.000", "still falling", "Residuals");
    RunOutcome stored = RunOutcome.read(dir);
    assertFalse(stored.warnings().toString().contains("still falling"));
    assertTrue(stored.notes().get("note").contains("still falling"));
  }

  @Test
  void aRehearsalNamesTheSiteThatTheMedianHides() throws IOException {
    Path schema =
        Files.writeString(
            folder.resolve("schema.json"),
            """
            {"format": 1, "inputs": "table", "columns": [{"name": "x", "kind": "number"}],
             "label": {"name": "fraud", "kind": "class", "classes": ["no", "yes<b>"]}}
            """);
    String sites =
        Stream.of(
                table("a.csv", 40, 20, 1), table("odd.csv", 20, 10, -1), table("c.csv", 40, 20, 1))
            .map(file -> "csv,file:%1$s,test-file:%1$s".formatted(file))
            .collect(Collectors.joining(" "));
    Path dir = folder.resolve("run");
    Outcome outcome =
        train(
            "--site-data %s --schema %s --nb-workers 3 --f 1 --aggregator median --lr 1 --max-step 20 --checkpoint-dir %s"
                .formatted(sites, schema, dir));
    assertInOrder(
        outcome.out(),
        "medians",
        "the worst site is 1 (odd.csv)",
        " pooled-accuracy=",
        " worst-site-accuracy=0.");
    Scorecard card = Scorecard.read(dir).orElseThrow();
    double[] each =
        card.sites().stream()
            .mapToDouble(site -> site.scores().value(Metric.ACCURACY).orElseThrow())
            .toArray();
    Map<String, Double> last =
        Iterables.getLast(EvaluationFile.read(dir.resolve("eval"))).metrics();
    assertEquals(each[0], last.get("top1-X-acc"));
    assertEquals(each[1], last.get("worst-site-accuracy"));
    // Rounding of the shares
    assertEquals(0.8 * each[0] + 0.2 * each[1], last.get("pooled-accuracy"), 1e-12);
    assertInOrder(
        page(dir), "Pooled test accuracy", "Median of the sites", "odd.csv", "Scores per site");
    assertFalse(page(dir).contains("Test accuracy"));
  }
}
