package dev.garrison.runner.shortform;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Ints;
import dev.garrison.data.leaks.InventedTables;
import dev.garrison.data.leaks.InventedTables.Invented;
import dev.garrison.runner.scenarios.RunFiles;
import dev.garrison.runner.scenarios.Runs;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows the remedies that the short form prints, in the words that it prints. */
@Tag("gate")
class ShortFormAdviceTest {
  private static final String BRIEFLY = "--max-step 1";

  @TempDir private Path folder;
  private final Random random = new Random(1);
  private Path file;

  private void write(Invented table) throws IOException {
    file = table.write(folder);
  }

  private void write(String header, int rows, IntFunction<String> row) throws IOException {
    write(new Invented("t", "", header, IntStream.range(0, rows).mapToObj(row).toList()));
  }

  private Outcome train(String options) {
    Outcome outcome = attempt(options);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private Outcome attempt(String options) {
    List<String> words = new ArrayList<>(List.of(file.toString(), "--label", "y"));
    Stream.of(options.split(" ")).filter(word -> !word.isEmpty()).forEach(words::add);
    if (!words.contains("--checkpoint-dir")) {
      words.addAll(List.of("--checkpoint-dir", "-"));
    }
    words.add("--no-progress");
    return Runs.run(words);
  }

  /** What the pattern's group matches in the output. */
  private static String printed(Outcome outcome, String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(outcome.out());
    assertTrue(matcher.find(), () -> pattern + " in " + outcome.out());
    return matcher.group(1);
  }

  /** Asserts that exactly one line warns of a cause, on either stream. */
  private static void assertWarnsOnce(Outcome outcome, String cause) {
    assertEquals(1, warningsOf(outcome, cause), outcome.err() + outcome.out());
  }

  private static long warningsOf(Outcome outcome, String cause) {
    return Stream.concat(outcome.err().lines(), outcome.out().lines())
        .filter(line -> line.matches("warn(ing)?: .*" + cause + ".*"))
        .count();
  }

  private static String command(Outcome outcome) {
    return printed(outcome, "command: (.*)");
  }

  @Test
  void copiesOfCoinTossesScoreAsChanceAndTheSameCommandResumes() throws IOException {
    write(InventedTables.named("numbered copies"));
    String options = "--max-step 200 --checkpoint-dir " + folder.resolve("run");
    Outcome first = train(options);
    assertTrue(command(first).contains("split:inputs"), first.out());
    // Three deviations for 60 different test rows
    assertEquals(0.5, first.result("top1-X-acc"), 0.2);
    assertFalse(first.err().contains("too good"), first.err());
    assertEquals(201, train(options.replace("200 ", "1 ")).result("step"));

    Outcome undone = train(printed(first, "(\\S+) undoes") + " --model logistic " + BRIEFLY);
    assertWarnsOnce(undone, "600 of 900 rows repeat");
  }

  @Test
  void aSplitByAKeyCanBeUndone() throws IOException {
    write(InventedTables.named("patients"));
    String options = " --model logistic " + BRIEFLY;
    Outcome undone = train(printed(train(options), "(\\S+) undoes") + options);
    assertFalse(command(undone).contains("split-by"), undone.out());
  }

  @Test
  void randomWalksAreScoredOnTheLatestRows() throws IOException {
    write(InventedTables.named("walks"));
    String options = " --model linear-regression --max-step 200";
    Outcome latest = train(options);
    assertTrue(command(latest).contains("split:latest"), latest.out());
    assertTrue(latest.result("r2") < 0.2, latest.out());
    assertFalse((latest.err() + latest.out()).contains("too good"), latest.err() + latest.out());
    assertWarnsOnce(train(printed(latest, "(\\S+) undoes") + options), "rows .* too good");
  }

  @Test
  void aGrownTableIsTestedOnNoRowThatTheModelHasLearnt() throws IOException {
    List<String> rows =
        Stream.generate(() -> Ints.join(",", random.ints(151, 0, 2).toArray())).limit(151).toList();
    String header = IntStream.range(0, 150).mapToObj(k -> "x" + k + ",").collect(joining()) + "y";
    write(header, 150, rows::get);
    Path january = folder.resolve("january");
    train("--model jvm-logistic --max-step 300 --validation-share 0 --checkpoint-dir " + january);
    write(header, 151, k -> rows.get(150 - k));
    Outcome february =
        Runs.run(
            RunFiles.words(
                "--model jvm-logistic --nb-workers 5 --f 1 --max-step 1 --checkpoint-dir -",
                "--dataset",
                "csv,label:y,file:" + file,
                "--init-from",
                january.toString()));
    // Three deviations for 30 coin tosses. Rows that it has learnt are all answered correctly
    assertEquals(0.5, february.result("top1-X-acc"), 0.28, february.err());
  }

  @Test
  void aStoresNumberIsRefusedUntilTheUserMakesItCategories() throws IOException {
    write(new InventedTables(1).stores("store_id"));
    Outcome refused = attempt(BRIEFLY);
    assertEquals(2, refused.status(), refused.out());
    assertTrue(refused.err().contains("category:store_id"), refused.err());

    String options = "--max-step 200 --checkpoint-dir " + folder.resolve("run");
    Outcome first = train("category:store_id " + options);
    assertTrue(first.result("r2") > 0.95, first.out());
    assertEquals(201, train(options.replace("200 ", "1 ")).result("step"));
  }

  @Test
  @Tag("long")
  void aRateKeepsTheNetAndTheSameCommandResumes() throws IOException {
    write(InventedTables.named("bent"));
    String options = "--lr 0.05 --until-step 600 --checkpoint-dir " + folder.resolve("run");
    Outcome first = train(options);
    assertTrue(first.result("r2") > 0.9, first.out());
    assertFalse(first.out().contains("larger --lr"), first.out());
    assertEquals(601, train(options.replace("600 ", "601 ")).result("step"));

    String constant = printed(first, "--lr (\\S+) keeps it constant");
    String command = command(train("--lr " + constant + " " + BRIEFLY));
    assertTrue(command.contains("--model mlp") && command.contains(constant), command);
  }

  @Test
  @Tag("long")
  void moreStepsHelpWhereTheyAreAdvised() throws IOException {
    write(
        "a,b,y",
        1500,
        k -> {
          double a = random.nextDouble();
          double b = random.nextDouble();
          return a + "," + b + "," + Math.sin(15 * a) * Math.sin(15 * b);
        });
    Outcome first = train("");
    printed(first, "; (more steps) may give");
    Outcome longer = train("--max-step 3000");
    assertTrue(longer.result("r2") > first.result("r2"), first.out() + longer.out());
  }

  @Test
  void skippedTrialsAreReportedWithTheWayToANet() throws IOException {
    write(InventedTables.named("bent"));
    String options = "--optimizer adagrad --max-step 300";
    Outcome first = train(options);
    String net = printed(first, "chosen: no trials, since --optimizer is given.* and (.*) gives");
    assertTrue(train(options + " " + net).result("r2") > first.result("r2") + 0.3);
  }

  @Test
  void aSumOfTwoColumnsGetsANoteOnItsPerfectScore() throws IOException {
    write(
        "a,b,y",
        300,
        k -> {
          int a = random.nextInt(900);
          int b = random.nextInt(900);
          return a + "," + b + "," + (a + b);
        });
    printed(train("--model linear-regression --max-step 400"), "warning: the r2 of (.*) is nearly");
  }

  @Test
  @Tag("long")
  void classWeightsFindAClassThatWasNeverPredicted() throws IOException {
    assertEquals(0.5, balancedAccuracyBeforeAdvisedWeights("split:random --max-step 200"));
  }

  @Test
  @Tag("long")
  void classWeightsFindAClassThatWasOnlyPredictedWrongly() throws IOException {
    assertTrue(balancedAccuracyBeforeAdvisedWeights("--max-step 200") < 0.5);
  }

  private double balancedAccuracyBeforeAdvisedWeights(String options) throws IOException {
    write("x,y", 1500, k -> random.nextGaussian() + (k % 25 == 0 ? 1 : 0) + "," + (k % 25 == 0));
    Outcome first = train(options);
    String weights = printed(first, "warning: .*(?:useless|no example).*rare classes, try (.*)");
    printed(first, "no class weights: (" + weights + ") would take");
    assertTrue(train(options + " " + weights).result("balanced-accuracy") > 0.55);
    return first.result("balanced-accuracy");
  }

  static List<Invented> unpredictable() {
    return new InventedTables(11)
        .unpredictable().stream().filter(table -> !table.name().equals("panel")).toList();
  }

  /** A shop's level lasts into the latest rows, so a fair score is above chance. */
  @Test
  @Tag("long")
  void aPanelIsScoredOnTheLatestRowsAndNoBetterThanItsLastKnownLabels() throws IOException {
    Invented panel =
        new InventedTables(11)
            .unpredictable().stream()
                .filter(table -> table.name().equals("panel"))
                .findFirst()
                .orElseThrow();
    write(panel);
    Outcome latest = train("");
    assertTrue(command(latest).contains(panel.cause()), latest.out());
    double[] labels =
        panel.rows().stream()
            .mapToDouble(row -> Double.parseDouble(row.split(",", -1)[3]))
            .toArray();
    int shops = 6;
    int trained = labels.length * 4 / 5;
    double squaredError =
        IntStream.range(trained, labels.length)
            .mapToDouble(k -> labels[k] - labels[trained - shops + k % shops])
            .map(error -> error * error)
            .average()
            .orElseThrow();
    assertTrue(latest.result("rmse") > Math.sqrt(squaredError), latest.out());

    String undoing = printed(latest, "by column day, have similar labels; (\\S+) undoes");
    assertWarnsOnce(train(undoing + " " + BRIEFLY), "too good.*" + panel.cause());
  }

  @ParameterizedTest
  @MethodSource("unpredictable")
  @Tag("long")
  void anUnpredictableLabelScoresAsChanceOrHasItsCauseNamed(Invented table) throws IOException {
    write(table);
    Outcome outcome = attempt("");
    if (table.name().equals("specimens")) {
      // Only the user knows whether new rows will have other tubes
      assertEquals(2, outcome.status(), outcome.out());
      assertTrue(outcome.err().contains(table.cause()), outcome.err());
      return;
    }
    assertEquals(0, outcome.status(), outcome.err());
    boolean named = warningsOf(outcome, table.cause()) > 0;
    // An AUC of 0.8 is about two deviations above chance for the 16 persons of a test set
    boolean chance =
        outcome.lastLine().contains("auc=")
            ? outcome.result("auc") < 0.8
            : outcome.result("r2") < 0.2;
    assertTrue(named || chance, outcome.out());
  }
}
