package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No run replaces a file that it reads. In the commands, {@code @} is the test's folder. */
class InputsKeptTest {
  private static final String ROWS = "x,risk\n" + "1,low\n2,low\n8,high\n9,high\n".repeat(20);
  private static final String RUN =
      " --model jvm-logistic --nb-workers 3 --aggregator average --max-step 2 --batch-size 4 --no-progress";

  @TempDir private Path folder;
  private Path table;

  @BeforeEach
  void writeTable() throws IOException {
    table = Files.writeString(Files.createDirectory(folder.resolve("d")).resolve("t.csv"), ROWS);
    Files.writeString(folder.resolve("other.csv"), ROWS);
    Files.createSymbolicLink(folder.resolve("soft.csv"), table);
    Files.createLink(folder.resolve("hard.csv"), table);
  }

  private Outcome run(String line) {
    return Runs.run(RunFiles.words((line + RUN).replace("@", folder.toString())));
  }

  private void assertRefused(String cause, String line) throws IOException {
    Outcome outcome = run(line);
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains(cause), outcome.err());
    assertEquals(ROWS, Files.readString(table));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          file:@/d/t.csv | predictions @/d/t.csv
          file:@/d/t.csv | predictions @/d/../d/./t.csv
          file:@/d/t.csv | predictions @/soft.csv
          file:@/soft.csv | predictions @/d/t.csv
          file:@/d/t.csv | stdout-to @/hard.csv
          file:@/d/t.csv | stderr-to @/hard.csv
          file:@/d/t.csv | trace @/d/t.csv
          file:@/d/t.csv | evaluation-file @/d/t.csv
          file:(@/d/t.csv) | predictions @/d/t.csv
          file:@/d | predictions @/d/t.csv
          file:@/d/*.csv | predictions @/d/t.csv
          file:@/other.csv,test-file:@/d/t.csv | predictions @/d/t.csv
          file:@/other.csv,validation-file:@/d/t.csv | predictions @/d/t.csv
          """)
  void anOutputThatIsAnInputIsRefused(String data, String output) throws IOException {
    assertRefused(
        "this command reads that file",
        "--dataset csv,label:risk,%s --checkpoint-dir - --%s".formatted(data, output));
  }

  @Test
  void theShortFormKeepsItsTable() throws IOException {
    assertRefused(
        "this command reads that file",
        "@/d/t.csv --label risk --checkpoint-dir - --predictions @/soft.csv");
  }

  @Test
  void aConfigurationAndWhatItNamesAreInputs() throws IOException {
    Files.writeString(
        folder.resolve("c.json"), "{\"experiment\": \"csv,label:risk,file:%s\"}".formatted(table));
    for (String output : new String[] {"c.json", "d/t.csv"}) {
      assertRefused(
          "this command reads that file",
          "--config @/c.json --checkpoint-dir - --predictions @/" + output);
    }
  }

  @Test
  void aRunsFolderKeepsItsInputsAndEarlierOutputsAreReplaced() throws IOException {
    String data =
        "--dataset csv,label:risk,file:@/d/t.csv --checkpoint-dir @/d --predictions @/d/p.csv --evaluation-file @/e";
    for (int i = 0; i < 2; i++) {
      Outcome outcome = run(data + " --overwrite");
      assertEquals(0, outcome.status(), outcome.err());
    }
    assertRefused("would replace it", data + " --overwrite --init-from @/d");

    Path inside = Files.createDirectories(folder.resolve("d/plots")).resolve("mine.csv");
    Files.writeString(inside, ROWS);
    assertRefused(
        "would replace it",
        "--dataset csv,label:risk,file:@/d/plots/mine.csv --checkpoint-dir @/d --overwrite");
    assertEquals(ROWS, Files.readString(inside));
  }

  @Test
  void evaluationsAreNotAppendedToAnUnrelatedTable() throws IOException {
    assertRefused(
        "holds something other than evaluations",
        "--dataset csv,label:risk,file:@/other.csv --checkpoint-dir - --evaluation-file @/d/t.csv");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1700000000.125\t3\tlo", "1700000000.125\t3\n", "1.5\t3\tloss:1\n"})
  void evaluationsAreRecognizedEvenIfCutShort(String text) throws IOException {
    Files.writeString(table, text);
    assertDoesNotThrow(() -> EvaluationFile.refuseOtherContent("file", table));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a note", "1\t2\n", "\n\nx"})
  void otherTextsAreNoEvaluations(String text) throws IOException {
    Files.writeString(table, text);
    assertThrows(UserException.class, () -> EvaluationFile.refuseOtherContent("file", table));
  }

  @Test
  void aManifestsShardsAndNestedArgumentsAreInputs() throws IOException {
    Path manifest =
        Files.writeString(
            folder.resolve("m.json"),
            "{\"folders\": [\"d\"], \"shards\": [{\"file\": \"t.csv\"}]}");
    for (String spec :
        new String[] {"shards,file:" + manifest, "mine,inner:(csv,own-key:" + table + ")"}) {
      CommandInputs inputs = new CommandInputs().addSpec(spec);
      assertThrows(UserException.class, () -> inputs.checkFile("out", table));
      assertDoesNotThrow(() -> inputs.checkFile("out", folder.resolve("other.csv")));
    }
  }

  @Test
  void aTableAmongImagesIsNoInput() throws IOException {
    Path image = Files.writeString(folder.resolve("d/a.png"), "");
    CommandInputs inputs = new CommandInputs().add(folder.resolve("d"));
    assertDoesNotThrow(() -> inputs.checkFile("out", table));
    assertThrows(UserException.class, () -> inputs.checkFile("out", image));
  }
}
