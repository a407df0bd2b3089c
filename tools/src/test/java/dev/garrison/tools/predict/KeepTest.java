package dev.garrison.tools.predict;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ObjectArrays;
import dev.garrison.data.parquet.ParquetTable;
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
  void parquetKeepsItsValues() {
    Path output = folder.resolve("usual.parquet");
    String err = predict(KEYS, "--keep", "text+single+day", "--output", output.toString()).err();
    assertFalse(err.contains("--keep"), err);
    try (ParquetTable table = new ParquetTable(output, List.of(output))) {
      assertArrayEquals(new Object[] {" A1  "}, Arrays.copyOf(table.next(), 1));
      assertArrayEquals(new Object[] {""}, Arrays.copyOf(table.next(), 1));
      assertArrayEquals(new Object[3], Arrays.copyOf(table.next(), 3));
    }
    assertEquals(List.of("\" A1  \"", "\"\"", ""), keptText(predict(KEYS, "--keep", "text")));
  }

  @Test
  void columnsKeepTheirTypesZonesAndUnits() {
    List<String> names =
        List.of("hash", "text", "single", "day", "flag", "time", "wait", "money", "u64", "i8");
    Path output = folder.resolve("exact.parquet");
    String err =
        predict(KEYS, "--keep", String.join("+", names), "--output", output.toString()).err();
    assertFalse(err.contains("--keep"), err);
    assertEquals(stored(KEYS, names), stored(output, names));
    assertEquals(2, predict(KEYS, "--keep-exact").status());
  }

  @Test
  void csvKeepsBlanksAccentsAndSigns() throws IOException {
    String decomposed = Normalizer.normalize("é", Normalizer.Form.NFD);
    Path input =
        Files.writeString(
            folder.resolve("keys.csv"), "id,x\nA1  ,1\n\" A1\",2\n" + decomposed + ",3\n@ann,2\n");
    Outcome exact = predict(input, "--keep", "id");
    assertEquals(List.of("\"A1  \"", "\" A1\"", decomposed, "@ann"), keptText(exact));
    assertFalse(exact.err().contains("--keep"), exact.err());
    assertEquals(exact.out(), predict(input, "--keep", "id", "--keep-exact").out());
  }

  @Test
  void textKeepsItsBlanksInParquet() throws IOException {
    Path input = Files.writeString(folder.resolve("spaced.csv"), "x,id\n1.5, 007\n");
    Path output = folder.resolve("spaced.parquet");
    String err = predict(input, "--keep", "id", "--output", output.toString()).err();
    assertTrue(err.contains("--keep id: the input has no single Parquet type"), err);
    try (ParquetTable table = new ParquetTable(output, List.of(output))) {
      assertEquals(" 007", table.next()[0]);
    }
  }

  @Test
  void aMappingChangesTheLabelButNoKey() throws IOException {
    Path mapping =
        Files.writeString(
            folder.resolve("mapping.json"),
            """
            {"columns": {"y": {"from": "i8", "values": {"0": "a", "1": "b"}},
                         "text": {"values": {"A1": "other"}}}}
            """);
    Path input = Files.writeString(folder.resolve("coded.csv"), "text,x,i8\nA1,1,0\nA2,2,1\n");
    String table = "mapping:" + mapping;
    assertEquals(
        List.of("A1,a", "A2,b"), keptText(predict(input, "--keep", "text+y", "--table", table)));

    Path output = folder.resolve("coded.parquet");
    Outcome typed =
        predict(KEYS, "--keep", "text+y", "--table", table, "--output", output.toString());
    assertEquals(0, typed.status(), typed.err());
    assertEquals(stored(KEYS, List.of("text")), stored(output, List.of("text")));
  }
}
