package dev.garrison.runner.recommendation.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.math.Stats;
import com.google.common.primitives.Doubles;
import dev.garrison.runner.scenarios.RunFiles;
import dev.garrison.runner.scenarios.Runs;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class ShortFormChoicesTest {
  @TempDir private Path folder;
  private final SplittableRandom random = new SplittableRandom(1);

  private void write(String header, int rows, IntFunction<String> row) throws IOException {
    Files.write(
        folder.resolve("t.csv"),
        Stream.concat(Stream.of(header), IntStream.range(0, rows).mapToObj(row)).toList());
  }

  private Outcome train(String... more) {
    List<String> words =
        new ArrayList<>(List.of(folder.resolve("t.csv").toString(), "--label", "y"));
    words.addAll(List.of(more));
    if (!words.contains("--checkpoint-dir")) {
      words.addAll(List.of("--checkpoint-dir", "-"));
    }
    words.add("--no-progress");
    Outcome outcome = Runs.run(words);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static void assertHas(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> part + " in " + text);
    }
  }

  private static String command(Outcome outcome) {
    return outcome.out().lines().findFirst().orElseThrow();
  }

  @Test
  void aCurveGetsANetWhichTheSameCommandFindsAgain() throws IOException {
    write(
        "heat,x,y",
        500,
        k -> k % 50 + "," + random.nextInt(90) + "," + (Math.abs(k % 50 - 25) > 12));
    String dir = folder.resolve("run").toString();
    Outcome first = train("--checkpoint-dir", dir);
    assertHas(first.out(), "--model mlp", "chosen: a small net");
    assertTrue(first.result("top1-X-acc") > 0.9, first.out());
    Outcome again = train("--checkpoint-dir", dir);
    assertEquals(first.result("step"), again.result("step"));
    assertEquals(first.result("loss"), again.result("loss"));
  }

  @Test
  void aNearlyExactRegressionIsNotShrunk() throws IOException {
    // The label is what the other months, which are much alike, leave of the year's mean
    write(
        "a,b,c,d,e,f,g,h,i,j,k,mean,y",
        100,
        _ -> {
          double level = random.nextDouble(15);
          double[] months = random.doubles(12, level, level + 10).toArray();
          return Doubles.join(",", Arrays.copyOf(months, 11))
              + ","
              + Stats.meanOf(months)
              + ","
              + months[11];
        });
    Outcome outcome = train();
    assertTrue(outcome.result("r2") > 0.98, outcome.out());
    assertHas(command(outcome), "--model linear-regression");
  }

  @Test
  void manyUnrelatedInputsAreNotFitted() throws IOException {
    write(
        String.join(",", "abcdefghijklmnopqrstuvwxzABCDEFGHIJKLMNO".split("")) + ",y",
        80,
        _ -> Doubles.join(",", random.doubles(41).toArray()));
    Outcome outcome = train();
    // The training rows' mean is a little worse than that of the few test rows
    assertTrue(outcome.result("r2") > -0.2, outcome.out());
  }

  @Test
  void periodsWithOtherLevelsDoNotShrinkAUsefulModel() throws IOException {
    // Each of the five folds is one period, and the test rows have the mean of their levels
    int[] levels = {5, -5, 5, -5, 5, 1};
    write(
        "time,x,y",
        300,
        k -> {
          double x = random.nextDouble(4);
          return k * 0.25 + "," + x + "," + (x + levels[Math.min(5, k / 48)]);
        });
    Outcome outcome = train();
    assertHas(command(outcome), "split:latest", "--model linear-regression");
    assertTrue(outcome.result("r2") > 0.8, outcome.out());
  }

  @Test
  void aCountBecomesARegression() throws IOException {
    write("x,y", 400, k -> k % 14 + "," + (k % 14 + random.nextInt(5)));
    Outcome outcome = train();
    assertHas(command(outcome), "task:regression", "--model linear-regression");
    assertTrue(outcome.result("r2") > 0.8, outcome.out());
    assertEquals(outcome.result("step"), outcome.result("best-step"));
    assertHas(outcome.out(), "to keep classes", "add task:classification");
    assertHas(train("task:classification", "--max-step", "2").lastLine(), "top1-X-acc=", "auc=");
    assertHas(
        train("--model", "logistic", "--max-step", "2").out(),
        "try --experiment-args task:regression");
  }

  @Test
  void aPrivateRunDealsItsRowsOutAndDividesByTheSizeOfASample() throws IOException {
    write("x,y", 700, k -> k + "." + k % 7 + "," + (k > 300));
    Outcome outcome = train("--privacy", "rate:0.2,epsilon:3", "--max-step", "2");
    assertHas(command(outcome), "--partition iid");
    assertHas(outcome.lastLine(), "epsilon=");
    assertFalse(outcome.err().contains("--batch-size"), outcome.err());
  }

  @Test
  void aResumedPrivateRunKeepsItsBatchSize() throws IOException {
    write("x,y", 100, k -> k % 10 + "," + (k % 10 > 4));
    String words =
        "--privacy rate:0.2,noise:2 --max-step 2 --checkpoint-dir " + folder.resolve("run");
    train((words + " --batch-size 5").split(" "));
    assertHas(command(train(words.split(" "))), "--batch-size 5 ");
  }

  @Test
  void topKGetsNoWinsorize() throws IOException {
    write("x,y", 100, k -> k % 10 + "," + (k % 10 > 4));
    assertFalse(
        command(train("--codec", "top-k", "--model", "logistic", "--max-step", "1"))
            .contains("winsorize"));
  }

  @Test
  @Tag("long")
  void numberedClassesStayClasses() throws IOException {
    write(
        "kind,y",
        400,
        k -> "k" + k % 8 + "," + (random.nextInt(3) == 0 ? random.nextInt(8) : k % 8));
    assertFalse(command(train("--max-step", "1")).contains("regression"));
  }

  @Test
  @Tag("long")
  void aRareClassThatCanBeToldApartIsFound() throws IOException {
    write(
        "a,b,y",
        3000,
        k -> {
          double a = random.nextDouble();
          return a
              + ","
              + ((k % 100 == 0 ? 1.05 + 0.1 * random.nextDouble() : random.nextDouble()) - a)
              + ","
              + (k % 100 == 0);
        });
    Outcome outcome = train();
    assertTrue(outcome.result("balanced-accuracy") > 0.95, outcome.out());
    assertTrue(outcome.result("top1-X-acc") > 0.98, outcome.out());
  }

  @Test
  void coinTossesPerPatientAreSplitByPatient() throws IOException {
    int[] tosses = random.ints(100, 0, 2).toArray();
    write("patient_id,x,y", 800, k -> "P" + k / 8 + "," + random.nextInt(90) + "," + tosses[k / 8]);
    Outcome outcome = train("--model", "logistic", "--max-step", "100");
    assertHas(outcome.out(), "split-by:patient_id", "chosen: a split by the column patient_id");
    assertTrue(outcome.result("auc") < 0.7, outcome.out());
  }

  @Test
  void aColumnOfCodesIsAnInputOnceTheUserSaysSo() throws IOException {
    write("fault,x,y", 400, k -> "E" + (101 + k % 24) + "," + random.nextInt(15) + "," + k % 2);
    Outcome refused =
        Runs.run(
            List.of(folder.resolve("t.csv").toString(), "--label", "y", "--checkpoint-dir", "-"));
    assertEquals(2, refused.status());
    assertHas(refused.err(), "category:fault", "split-by:fault");

    Outcome outcome = train("category:fault", "--model", "logistic", "--max-step", "100");
    assertFalse(command(outcome).contains("split-by"), outcome.out());
    assertEquals(1, outcome.result("top1-X-acc"));
  }

  @Test
  void theReportShowsTheColumnsAndTheRemedyForALeakCanBePasted() throws IOException {
    write(
        "note,age,fee,<b>lab,y",
        200,
        k ->
            "text %d,%d,%d,%s,%d"
                .formatted(
                    k, random.nextInt(90), k % 7, k % 2 == 0 ? "" : random.nextInt(9), k % 2));
    Path dir = folder.resolve("run");
    Outcome outcome =
        train("--model", "logistic", "--max-step", "50", "--checkpoint-dir", dir.toString());
    assertEquals(1, outcome.result("top1-X-acc"));
    assertHas(outcome.err(), "warn: ", "column <b>lab alone", "with 'drop:<b>lab'");
    assertFalse(outcome.out().contains("warning:"), outcome.out());
    assertHas(
        Files.readString(dir.resolve("report.html")),
        "Column &lt;b&gt;lab alone",
        "relies most on &lt;b&gt;lab.",
        "an identifier or free text");
    assertTrue(
        outcome.err().matches("(?s).*info: [^\n]*missing cells are filled in: 100 in <b>lab.*"),
        outcome.err());
    assertFalse(
        train("drop:<b>lab", "drop:fee", "--model", "logistic", "--max-step", "1")
            .out()
            .contains("alone"));
  }

  @Test
  void aRunWithTheChoicesOfAnEarlierReleaseResumes() throws IOException {
    write("patient_id,x,y", 200, k -> "P" + k / 4 + "," + (k % 9 == 0 ? "" : k % 13) + "," + k % 2);
    String dir = folder.resolve("run").toString();
    Outcome earlier =
        Runs.run(
            RunFiles.words(
                "--model jvm-logistic --batch-size 80 --partition all-examples --nb-workers 7 --f 1 --aggregator caf --worker-momentum 0.9 --optimizer adam,adam-beta1:0,opt-epsilon:1e-6,weight-decay:0.013 --lr exponential,initial-rate:0.07,decay-rate:0.5,decay-step:200 --validation-share 0.1 --validation-delta 200 --early-stopping 600 --keep-best --max-step 2",
                "--dataset",
                "csv,file:"
                    + folder.resolve("t.csv")
                    + ",label:y,missing:mean,identifiers:drop,split:random",
                "--checkpoint-dir",
                dir));
    assertEquals(0, earlier.status(), earlier.err());
    assertEquals(4, train("--max-step", "2", "--checkpoint-dir", dir).result("step"));
    assertEquals(1, train("--max-step", "1", "--init-from", dir).result("step"));
  }

  @Test
  @Tag("long")
  void theInterceptIsNotPenalized() throws IOException {
    // Each x has the classes in the ratio 1 to 7, so the best loss is their entropy
    write("x,y", 56, k -> k / 8 + "," + (k % 8 == 0));
    double entropy = -Math.log(1 / 8.0) / 8 - Math.log(7 / 8.0) * 7 / 8;
    // The penalty would add 0.003, and the noise of batches adds far less
    assertEquals(entropy, train("test-file:" + folder.resolve("t.csv")).result("loss"), 0.001);
  }
}
