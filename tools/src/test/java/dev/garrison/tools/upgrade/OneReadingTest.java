package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.run;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.tables.inference.ShardOrigin;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.shards.Manifest;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.runner.Main;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.testing.Outcome;
import dev.garrison.tools.data.Data;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command reads a new table's units and gaps, and leaves its persons' keys out. */
class OneReadingTest {
  private static final String DOMAIN = "@example.org";

  @TempDir private Path folder;
  private Path shards;
  private String table;

  @BeforeEach
  void writeOrders() throws IOException {
    shards = Files.createDirectory(folder.resolve("shards"));
    Random random = new Random(1);
    for (int shard = 0; shard < 5; shard++) {
      StringBuilder rows = new StringBuilder("contact,patient_id,weight,days,heavy\n");
      for (int row = 0; row < 300; row++) {
        double weight = 100 * random.nextDouble();
        rows.append(
            String.format(
                Locale.ROOT,
                "c%d%s,P%d,%.2f kg,%s,%s\n",
                random.nextInt(60),
                DOMAIN,
                random.nextInt(40),
                weight,
                row % 10 == 0 ? "" : random.nextInt(30),
                weight > 50));
      }
      Files.writeString(shards.resolve(shard + ".csv"), rows);
    }
    table = "csv,label:heavy,missing:mean,file:" + shards.resolve("0.csv");
  }

  private static List<String> inputs(Schema schema) {
    return ((TableInputs) schema.inputs()).columns().stream().map(Column::name).toList();
  }

  private static void assertReadWell(Schema schema) {
    assertEquals(List.of("weight", "days", "missing(days)"), inputs(schema));
    assertEquals(3, schema.shape().features());
  }

  private static Outcome train(String words) {
    return run(0, Main.class, Splitter.on(' ').splitToList(words).toArray());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",revision:4", ",split:hash"})
  void aWrittenSchemaHasUnitsAndNoKeys(String arguments) {
    Path file = folder.resolve("schema.json");
    run(0, Data.class, table + arguments, "--write-schema", file);
    assertReadWell(Schema.read(file));
  }

  @ParameterizedTest
  @CsvSource({
    "split-by:patient_id,false",
    "test-file:TABLE,false",
    "isolated:true,false",
    "category:contact,true"
  })
  void aKeyIsAnInputOnlyIfTheUserNamesIt(String argument, boolean kept) throws IOException {
    Path file = folder.resolve("schema.json");
    String given = argument.replace("TABLE", shards.resolve("1.csv").toString());
    run(0, Data.class, table + "," + given, "--write-schema", file);
    assertEquals(kept, Files.readString(file).contains(DOMAIN));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Total", "unknown", "c1 at example.org"})
  void addressesStayOutBesideACellThatIsNone(String stray) throws IOException {
    Path csv = shards.resolve("0.csv");
    Files.writeString(csv, Files.readString(csv) + stray + ",P1,70.00 kg,3,true\n");
    Path file = folder.resolve("schema.json");
    run(0, Data.class, table, "--write-schema", file);
    assertReadWell(Schema.read(file));
  }

  @Test
  void aNewSchemaHasTodaysEncodingOfText() throws IOException {
    Path file = folder.resolve("schema.json");
    run(0, Data.class, table + ",text:weight", "--write-schema", file);
    assertTrue(Files.readString(file).contains("\"revision\": 2"));
  }

  @Test
  @Tag("gate")
  void noFileOfARunOrItsExportHasAKey() throws IOException {
    Path out = folder.resolve("out");
    Outcome outcome =
        train(
            "--dataset %s --nb-workers 5 --f 1 --max-step 100 --checkpoint-dir %s --export-dir %s"
                .formatted(table, out.resolve("run"), out.resolve("export")));
    assertTrue(outcome.result("top1-X-acc") > 0.9, outcome.out());
    try (Stream<Path> files = Files.walk(out)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(Files.readString(file, ISO_8859_1).contains(DOMAIN), file::toString);
      }
    }
  }

  @Test
  @Tag("gate")
  void shardsAreReadLikeATable() throws IOException {
    Path test = Files.move(shards.resolve("4.csv"), folder.resolve("test.csv"));
    Path manifest = folder.resolve("manifest.json");
    run(0, Data.class, "csv,label:heavy,missing:mean,file:" + shards, "--write-manifest", manifest);
    assertReadWell(Manifest.read(manifest).schema());
    assertEquals(1200, Manifest.read(manifest).rows());
    Outcome outcome =
        train(
            "--dataset shards,file:%s,test-file:%s --model jvm-logistic --nb-workers 4 --f 1 --max-step 100 --checkpoint-dir -"
                .formatted(manifest, test));
    assertTrue(outcome.result("top1-X-acc") > 0.9, outcome.out());
  }

  @Test
  void aSummaryOfShardsHasUnitsAndNoKeys() throws IOException {
    Path file = folder.resolve("summary.json");
    run(0, Data.class, "csv,label:heavy,missing:mean,file:" + shards, "--write-summary", file);
    String summary = Files.readString(file);
    assertTrue(summary.contains("\"kg\""), summary);
    assertFalse(summary.contains(DOMAIN) || summary.contains("missing("), summary);
  }

  @ParameterizedTest
  @CsvSource({"TYPED_TABLE,false", "NAMED_COLUMNS,true"})
  void aTypedTableKeepsAKeyOnlyIfItsInputsAreNamed(ShardOrigin origin, boolean kept) {
    PluginSpec data = PluginSpec.parse(table + ",category:contact+patient_id");
    assertEquals(kept, ManifestMaker.schemaOfTyped(data, origin, Set.of()).contains(DOMAIN));
  }

  @ParameterizedTest
  @CsvSource({
    "privacy,epsilon:3,true",
    "trainer,ensemble,true",
    "peers,nodes.json,true",
    "init-from,weights,true",
    "seed,1,false"
  })
  void theReadingIsIsolatedWhereNoRowMayDecideAboutAnother(
      String option, String value, boolean isolated) {
    OptionValues options = OptionValues.none().with("experiment", table).with(option, value);
    assertEquals(isolated, "true".equals(RunConfig.experiment(options).args().get("isolated")));
  }
}
