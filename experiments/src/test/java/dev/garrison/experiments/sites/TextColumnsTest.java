package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.inference.SummaryMerge;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.shards.Manifest;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.experiments.shards.ShardNotes;
import dev.garrison.experiments.shards.ShardedExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every path must give a text the inputs that the Java API gives it. */
class TextColumnsTest extends SiteTables {
  private static final int ROWS = 60;
  private static final String SCHEMA =
      "{format: 4, inputs: table, columns: [{name: title, kind: text, buckets: 7}, {name: x, kind: number}, {name: body, kind: text, buckets: 50}], label: {name: y, kind: class, classes: [a, b]}}";
  private static final int WIDTH = 58;

  private static String title(int row) {
    return row % 5 == 0 ? "" : row % 5 == 1 ? "NA" : "topic " + row % 9;
  }

  private static String body(int row) {
    return "secret words, 第" + row + "行\nand w" + row;
  }

  private Path texts(String name, int from, int count) throws IOException {
    return table(
        name,
        "body,x,title,y",
        count,
        k ->
            "\"%s\",%s,%s,%s"
                .formatted(body(from + k), from + k, title(from + k), k % 2 == 0 ? "a" : "b"));
  }

  /** Checks rows, which their input x identifies, and returns how many different ones there are. */
  private static int checkRows(float[] inputs) {
    Set<Integer> seen = new HashSet<>();
    try (ExampleEncoder encoder =
        new ExampleEncoder(Schema.parse(SCHEMA, "test"), SchemaAnnotations.NONE)) {
      for (int at = 0; at < inputs.length; at += WIDTH) {
        int row = (int) inputs[at + 7];
        seen.add(row);
        assertArrayEquals(
            encoder.encode(Map.of("title", title(row), "x", row, "body", body(row))),
            Arrays.copyOfRange(inputs, at, at + WIDTH));
      }
    }
    return seen.size();
  }

  private static int checkRows(Dataset rows) {
    Batch batch = new Batch(rows.shape(), rows.size());
    Arrays.fill(batch.inputs(), Float.NaN);
    IntStream.range(0, rows.size()).forEach(row -> rows.read(row, batch, row));
    return checkRows(batch.inputs());
  }

  @Test
  void sitesPrivateSitesAndPredictionsAgree() throws IOException {
    Path file = texts("t.csv", 0, ROWS);
    Path schema = write("text.json", SCHEMA);
    for (Split split :
        List.of(
            new TableData().read(data(file), schema, Optional.of(file.getParent()), true),
            PrivateExamples.read(data(file, "line-breaks:true"), Optional.empty(), schema)
                .data())) {
      assertEquals(ROWS, checkRows(split.train()) + checkRows(split.test()));
    }
    float[] inputs = new float[ROWS * WIDTH];
    try (TableReader reader =
        TableReader.open(file, Schema.read(schema), SchemaAnnotations.NONE, "", Optional.empty())) {
      reader.read(inputs, ROWS);
    }
    assertEquals(ROWS, checkRows(inputs));
  }

  @ParameterizedTest
  @CsvSource({"3,3.0", "True,1.0", "2024-03-01,2024-03-01 00:00:00", "nan,''"})
  void aPrivateTextHidesSpellingsThatAnotherRowCanChange(String first, String second)
      throws IOException {
    List<List<String>> read = new ArrayList<>();
    for (String cell : List.of(first, second)) {
      Path file = table("t.csv", "body,x,title,y", 20, k -> cell + "," + k + ",hello,a");
      read.add(
          rows(
              PrivateExamples.read(data(file), Optional.empty(), write("text.json", SCHEMA))
                  .data()
                  .train()));
    }
    assertEquals(read.get(0), read.get(1));
  }

  @Test
  void shardsAgreeAlsoAfterTheirCopiesAreDamaged(@TempDir Path shards, @TempDir Path cache)
      throws IOException {
    Files.move(texts("0.csv", 0, 130), shards.resolve("0.csv"));
    Files.move(texts("1.csv", 130, 170), shards.resolve("1.csv"));
    Manifest manifest =
        ManifestMaker.of(
            PluginSpec.of("csv")
                .set("file", shards.toString())
                .set("schema", write("text.json", SCHEMA).toString()));
    ShardedExamples data =
        new ShardedExamples(manifest, Optional.empty(), cache, true, () -> ShardNotes.NONE);
    Batch batch = new Batch(data.shape(), 300);
    for (BatchOrder order : List.of(BatchOrder.SHUFFLED, BatchOrder.BALANCED)) {
      try (BatchSampler sampler = new BatchSampler(data, new int[] {0, 1}, new Seed(1), order)) {
        for (int epoch = 0; epoch < 2; epoch++) {
          sampler.fill(epoch, batch);
          assertTrue(checkRows(batch.inputs()) >= (order == BatchOrder.SHUFFLED ? 300 : 150));
          damage(cache, epoch == 0 ? 20 : 3000);
        }
      }
    }
  }

  private static void damage(Path cache, int position) throws IOException {
    List<Path> files =
        MoreFiles.listFiles(cache).stream()
            .filter(file -> file.toString().endsWith(".sparse"))
            .toList();
    assertEquals(2, files.size());
    for (Path file : files) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[position]++;
      Files.write(file, bytes);
    }
  }

  @Test
  void aSummaryHasOnlyACountAndAMinorityCannotChangeTheKind() throws IOException {
    Path file = texts("t.csv", 0, ROWS);
    String json = data(file, "label:y", "text:body+title").summary(5).toJson();
    assertTrue(
        json.contains("{\"name\": \"title\", \"kind\": \"text\", \"count\": 48}")
            && json.contains("\"format\": 3"),
        json);
    assertFalse(json.contains("secret") || json.contains("topic"), json);
    TableSummary honest = TableSummary.read(write("s.json", json));
    TableSummary odd = data(file, "label:y", "text:x", "drop:body", "missing:mean").summary(5);
    String merged = new SummaryMerge(Map.of("a", honest, "b", honest, "c", odd), 0, 1).toJson();
    assertEquals(
        List.of(new Column.Text("body", 4096, 2), new Column.Text("title", 4096, 2)),
        ((TableInputs) Schema.parse(merged, "merged").inputs()).textColumns());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "1000000", "2147483647"})
  void hostileBucketsAreRefused(String buckets) {
    assertRefused("1000000", () -> Schema.parse(SCHEMA.replace("50", buckets), "sent"));
  }
}
