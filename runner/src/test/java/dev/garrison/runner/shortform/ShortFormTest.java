package dev.garrison.runner.shortform;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.scenarios.RunFiles;
import dev.garrison.runner.scenarios.Runs;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortFormTest {
  @TempDir private Path folder;
  private String table;

  /** Has an identifier and missing cells. One row in 20 is a fraud, which its amount shows. */
  @BeforeEach
  void writeTable() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder text = new StringBuilder("customer,age,amount,fee,is fraud\n");
    for (int row = 0; row < 400; row++) {
      int amount = random.nextInt(1000) + (row % 20 == 0 ? 3000 : 0);
      text.append(
          "c%s,%s,%s,%s,%s\n"
              .formatted(
                  row,
                  row % 9 == 0 ? "" : random.nextInt(90),
                  amount,
                  3 * amount + 7,
                  row % 20 == 0 ? "yes" : "no"));
    }
    table = Files.writeString(folder.resolve("Ann's $data, new (1).csv"), text).toString();
  }

  private Outcome train(String label, String... more) {
    List<String> words = new ArrayList<>(List.of(table, "--label", label, "--no-progress"));
    words.addAll(List.of(more));
    Outcome outcome = Runs.run(words);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  @Test
  @Tag("gate")
  void findsARareClassAndPrintsACommandWithTheSameBits() throws Exception {
    Path dir = folder.resolve("run");
    Outcome first = train("is fraud", "--max-step", "210", "--checkpoint-dir", dir.toString());
    assertEquals(1, first.result("balanced-accuracy"));
    assertEquals(
        1, first.err().lines().filter(line -> line.contains("identifier")).count(), first.err());
    assertTrue(first.out().contains("the loss on 32 validation examples"), first.out());
    assertTrue(
        first.err().contains("the class \"yes\" has 2 of the 32 validation examples"), first.err());
    Path moved = Files.move(dir, folder.resolve("first"));

    String command = first.out().lines().findFirst().orElseThrow();
    Outcome shell =
        Outcome.of(
            new ProcessBuilder(
                "sh", "-c", command.replace("command: garrison train", "printf '%s\\n'")));
    Outcome again = Runs.run(shell.out().lines().toList());
    assertFalse(again.out().contains("command:"), again.out());
    assertArrayEquals(RunFiles.parameters(moved, 210), RunFiles.parameters(dir, 210));
  }

  @Test
  @Tag("gate")
  void aRegressionStopsEarlyAtTheTrueLine() {
    Outcome outcome = train("fee", "--keep-best", "--checkpoint-dir", "-");
    assertEquals(outcome.result("best-step") + 600, outcome.result("step"));
    // Weight decay keeps the fit from being exact
    assertEquals(1, outcome.result("r2"), 0.001);
  }

  @ParameterizedTest
  @QuickCases({1, 2, 3})
  @CsvSource(
      delimiter = '|',
      value = {
        "--lr 0.5 --aggregator median | --aggregator median | exponential",
        "--validation-share 0 | winsorize --aggregator caf | --keep-best",
        "--experiment-args missing:drop model:mlp | missing:drop | --model",
        "--aggregator caf | --aggregator caf | winsorize",
        "--nb-workers 1 | --f 0 | --nb-workers 7",
        "--attack reverse --nb-real-byz-workers 2 --aggregator bulyan | --nb-workers 11 --f 2 | caf",
        "--optimizer signum | --learning-rate polynomial | --worker-momentum",
        "--optimizer-args weight-decay:0 | opt-epsilon | weight-decay:0.0",
        "--local-steps 2 --local-learning-rate 0.1 | --keep-best | adam",
        "--audit 1 | --keep-best | --worker-momentum",
        "--participation 5 --partition dirichlet | --keep-best | all-examples",
        "--trainer asynchronous | --keep-best | 5000",
        "--trainer replicated-servers | --keep-best | 5000",
        "--trainer peer-to-peer | --keep-best | --aggregator"
      })
  @Tag("gate")
  void givenOptionsOverrideItsChoices(String options, String present, String absent) {
    String command =
        train("last", RunFiles.words(options + " --max-step 2 --checkpoint-dir -"))
            .out()
            .lines()
            .findFirst()
            .orElseThrow()
            .replace(folder.toString(), "");
    assertTrue(command.contains(present), command);
    assertFalse(command.contains(absent), command);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "TABLE | --label: missing",
        "TABLE --label amont | did you mean",
        "TABLE --label a) | give --label the column's position",
        "TABLE --label last --dataset mnist | error: --dataset:",
        "gone.csv --label y | gone.csv: no such file",
        "my data.csv --label y | put a name with spaces in quotes",
        ". --label y | is not a table",
        "--label y | write garrison train FILE --label NAME",
        "--dataset s.csv --aggregator median --nb-workers 3 | write csv,file:s.csv,label:NAME",
        "--dataset=csv,file:gone.csv --aggregator median --nb-workers 3 | error: --dataset: ",
        "--model zz --aggregator median --nb-workers 3 | error: --model: unknown model",
        "--model=mlp,hidden:0 --aggregator median --nb-workers 3 | error: --model: mlp: hidden",
        "--dataset blobs --model cnn --aggregator median --nb-workers 3 | error: --model: blobs:"
            + " model cnn does not fit",
        "--batch-size 0 --aggregator median --nb-workers 3 | error: --batch-size: digits: ",
        "--batch-size 100000000 --aggregator median --nb-workers 3 | error: --batch-size:"
            + " batch-size 100000000: too many",
        "--model mlp --partition dirichlet,alpha:-1 --aggregator median --nb-workers 3 | error:"
            + " --partition: dirichlet: ",
        "--model mlp --dataset digits,zz:1 --aggregator median --nb-workers 3 | error: --dataset:"
            + " digits: ",
        "--f 4 --aggregator median --nb-workers 3 | error: --f: "
      })
  void aMistakeGetsOneLineInTheWordsThatWereTyped(String line, String said) {
    Outcome outcome =
        Runs.run(
            Stream.of(RunFiles.words(line)).map(word -> word.replace("TABLE", table)).toList());
    assertEquals(2, outcome.status());
    assertEquals(1, outcome.err().lines().count(), outcome.err());
    assertTrue(outcome.err().contains(said), outcome.err());
  }

  @Test
  void theHelpShowsIt() {
    assertTrue(Runs.run("--help").out().contains("garrison train my.csv --label churn"));
  }
}
