package dev.garrison.tools.predict.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ObjectArrays;
import dev.garrison.experiments.internal.parquet.ParquetTable;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kept columns must join back to the input. */
class KeepTest {
  private static final Path KEYS =
      Path.of("../experiments/src/test/resources/formats/keys.parquet");

  @TempDir static Path folder;

  @BeforeAll
  static void train() throws IOException {
    Path table =
        Files.writeString(folder.resolve("train.csv"), "x,y\n" + "1.5,a\n2.5,b\n3.5,b\n".repeat(9));
    Training.run(
        RunConfig.builder()
            .experiment("csv,label:y,file:" + table)
            .aggregator("average")
            .workers(1)
            .steps(1)
            .evaluateEvery(-1)
            .quiet()
            .option("checkpoint-dir", "-")
            .option("export-dir", folder + "/export")
            .build());
  }

  private static Outcome predict(Path input, String... more) {
    String[] args = {folder + "/export", "--input", input.toString()};
    return Outcome.of(() -> Predict.run(ObjectArrays.concat(args, more, String.class)));
  }

  /** Returns the CSV's rows without the prediction and its two probabilities. */
  private static List<String> keptText(Outcome outcome) {
    assertEquals(0, outcome.status(), outcome.err());
    return outcome.out().lines().skip(1).map(line -> line.replaceAll("(,[^,]*){3}$", "")).toList();
  }

  /** Returns each column's type, and then each cell's bytes and meaning. */
  static List<Object> stored(Path file, List<String> names) {
    List<Object> found = new ArrayList<>();
    try (ParquetTable table = new ParquetTable(file, List.of(file));
        ParquetTable plain = table.undecoded(names)) {
      names.forEach(name -> found.add(plain.storedType(name).orElseThrow().element()));
      for (Object[] row = table.next(); row != null; row = table.next()) {
        Object[] bytes = plain.next();
        for (String name : names) {
          int position = table.columns().keySet().asList().indexOf(name);
          found.add(Arrays.asList(Arrays.toString((byte[]) bytes[position]), row[position]));
        }
      }
    }
    return found;
  }

  @Test
  void parquetKeepsItsValuesAndWarnsOfAnotherType() {
    Path output = folder.resolve("usual.parquet");
    String err = predict(KEYS, "--keep", "text+single+day", "--output", output.toString()).err();
    assertTrue(err.contains("--keep day: the output has another type"), err);
    try (ParquetTable table = new ParquetTable(output, List.of(output))) {
      assertArrayEquals(
          new Object[] {" A1  ", (double) 0.1f, "2026-01-01"}, Arrays.copyOf(table.next(), 3));
      assertArrayEquals(
          new Object[] {"", Double.NaN, "2026-01-02"}, Arrays.copyOf(table.next(), 3));
      assertArrayEquals(new Object[3], Arrays.copyOf(table.next(), 3));
    }
    assertEquals(List.of("\" A1  \"", "\"\"", ""), keptText(predict(KEYS, "--keep", "text")));
  }

  @Test
  void exactColumnsKeepTheirTypesZonesAndUnits() {
    List<String> names =
        List.of("hash", "text", "single", "day", "flag", "time", "wait", "money", "u64", "i8");
    Path output = folder.resolve("exact.parquet");
    String err =
        predict(
                KEYS,
                "--keep",
                String.join("+", names),
                "--keep-exact",
                "--output",
                output.toString())
            .err();
    assertFalse(err.contains("--keep"), err);
    assertEquals(stored(KEYS, names), stored(output, names));
    assertEquals(2, predict(KEYS, "--keep-exact").status());
  }

  @Test
  void csvKeepsQuotedBlanksAndAccentsAndOnRequestAllElse() throws IOException {
    String decomposed = Normalizer.normalize("é", Normalizer.Form.NFD);
    Path input =
        Files.writeString(
            folder.resolve("keys.csv"), "id,x\nA1  ,1\n\" A1\",2\n" + decomposed + ",3\n@ann,2\n");
    // The abbreviation is older than --keep-exact
    Outcome guarded = predict(input, "--kee", "id");
    assertEquals(List.of("A1", "\" A1\"", decomposed, "'@ann"), keptText(guarded));
    assertTrue(guarded.err().contains("--keep id: cells that a spreadsheet"), guarded.err());
    Outcome exact = predict(input, "--keep", "id", "--keep-exact");
    assertEquals(List.of("\"A1  \"", "\" A1\"", decomposed, "@ann"), keptText(exact));
    assertFalse(exact.err().contains("--keep"), exact.err());
  }

  @Test
  void theBlankAfterASeparatorIsNoPartOfAKeptCell() throws IOException {
    Path input =
        Files.writeString(folder.resolve("spaced.csv"), "x, y\n1.5, a\n2.5, \" b\"\n2, \n");
    Outcome outcome = predict(input, "--keep", "y");
    assertEquals(List.of("a", "\" b\"", ""), keptText(outcome));
    assertTrue(outcome.err().contains("--keep y: the blanks around"), outcome.err());
    Path output = folder.resolve("spaced.parquet");
    predict(input, "--keep", "y", "--output", output.toString());
    try (ParquetTable table = new ParquetTable(output, List.of(output))) {
      assertEquals("a", table.next()[0]);
    }
  }
}
