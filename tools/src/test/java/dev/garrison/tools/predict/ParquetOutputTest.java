package dev.garrison.tools.predict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ObjectArrays;
import dev.garrison.data.output.OutputColumn;
import dev.garrison.data.output.ParquetWriter;
import dev.garrison.data.parquet.ParquetTable;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParquetOutputTest {
  private static final String MEMBERS = "../experiments/src/test/resources/formats/none.parquet";

  @TempDir Path folder;

  private RunConfigBuilder training(String label) {
    return RunConfig.builder()
        .experiment("csv,missing:mean,file:" + MEMBERS + ",label:" + label)
        .steps(2)
        .evaluateEvery(-1)
        .quiet()
        .option("checkpoint-dir", "-")
        .option("export-dir", folder.resolve("export").toString());
  }

  /** Returns what is printed on standard error. */
  private String predict(String output, String... more) {
    String[] words = {folder + "/export", "--input", MEMBERS, "--output", folder + "/" + output};
    try (Printed printed = new Printed()) {
      assertEquals(0, Predict.run(ObjectArrays.concat(words, more, String.class)), printed::err);
      return printed.err();
    }
  }

  private static List<List<Object>> rows(Path file) {
    try (ParquetTable table = new ParquetTable(file, List.of(file))) {
      List<List<Object>> rows = new ArrayList<>();
      rows.add(List.copyOf(table.columns().keySet()));
      Stream.generate(table::next)
          .takeWhile(Objects::nonNull)
          .map(Arrays::asList)
          .forEach(rows::add);
      return rows;
    }
  }

  /** Compares the two outputs, and returns the types of the first row. */
  private List<String> assertEqualsCsv(String... more) throws IOException {
    assertFalse((predict("out.PARQUET", more) + predict("out.csv", more)).contains("ending"));
    List<List<Object>> rows = rows(folder.resolve("out.PARQUET"));
    List<String> lines = Files.readAllLines(folder.resolve("out.csv"));
    assertEquals(List.of(61, 61), List.of(lines.size(), rows.size()));
    for (int k = 0; k < lines.size(); k++) {
      List<String> cells = Splitter.on(',').splitToList(lines.get(k));
      assertEquals(cells.size(), rows.get(k).size());
      for (int column = 0; column < cells.size(); column++) {
        Object value = rows.get(k).get(column);
        if (value instanceof Double number) {
          assertEquals((float) Double.parseDouble(cells.get(column)), number.floatValue());
        } else {
          assertEquals(cells.get(column), Objects.toString(value, ""));
        }
      }
    }
    return rows.get(1).stream().map(value -> value.getClass().getSimpleName()).toList();
  }

  @Test
  void parquetHasTheCellsOfTheCsvWithTheirTypes() throws IOException {
    try (Printed printed = new Printed()) {
      Training.run(
          training("renewed")
              .aggregator("average")
              .workers(1)
              .option("predictions", folder + "/test.parquet")
              .build());
      assertTrue(printed.err().contains("in spite of its ending .parquet"), printed::err);
    }
    assertEquals(
        List.of("Long", "Double", "String", "String", "Double", "Double"),
        assertEqualsCsv("--keep", "age+fee+city"));
    for (String name : List.of("out.xlsx", "out.csv.gz", "out.json")) {
      assertTrue(predict(name).contains("gets plain text with commas, in spite of its ending"));
    }
    assertFalse(predict("out.v2").contains("ending"));
  }

  @Test
  @Tag("long")
  void aVoteOfRegressionsIsWrittenAsNumbers() throws IOException {
    Training.run(
        training("age")
            .workers(3)
            .option("trainer", "ensemble")
            .option("nb-decl-byz-workers", "1")
            .build());
    assertEquals(List.of("Double", "Double", "Double"), assertEqualsCsv());
    predict("kept.parquet", "--keep", "age+fee+city");
    List<String> kept = List.of("age", "fee", "city");
    assertEquals(
        KeepTest.stored(Path.of(MEMBERS), kept),
        KeepTest.stored(folder.resolve("kept.parquet"), kept));
  }

  @Test
  @Tag("gate")
  void manyRowGroupsKeepTextNullsAndBooleans() throws IOException {
    Path file = folder.resolve("large.parquet");
    IntFunction<List<Object>> row =
        k ->
            Arrays.asList(
                "=é" + "x".repeat(1 << 20), k % 3 == 0 ? null : "" + (k % 2 == 0), -1L - k);
    try (OutputStream out = Files.newOutputStream(file)) {
      ParquetWriter writer = new ParquetWriter(out);
      writer.begin(
          List.of(),
          List.of(
              new OutputColumn("a", OutputColumn.Type.TEXT),
              new OutputColumn("b", OutputColumn.Type.BOOLEAN),
              new OutputColumn("b", OutputColumn.Type.LONG)));
      for (int k = 0; k < 20; k++) {
        writer.row(
            List.of(), row.apply(k).stream().map(value -> Objects.toString(value, "")).toList());
      }
      writer.finish();
    }
    List<List<Object>> rows = rows(file);
    assertEquals(List.of("a", "b", "b.1"), rows.get(0));
    assertTrue(IntStream.range(0, 20).mapToObj(row).toList().equals(rows.subList(1, rows.size())));
  }
}
