package dev.garrison.experiments.datasets;

import static dev.garrison.data.output.OutputColumn.Type.LONG;
import static dev.garrison.data.output.OutputColumn.Type.TEXT;
import static dev.garrison.data.tables.TypedFiles.encode;
import static dev.garrison.data.tables.TypedFiles.number;
import static dev.garrison.data.tables.TypedFiles.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.tables.Tables;
import dev.garrison.data.tables.TypedFiles;
import dev.garrison.data.tables.TypedFiles.Encoded;
import dev.garrison.data.tables.TypedFiles.Stored;
import dev.garrison.data.tables.inference.ShardOrigin;
import dev.garrison.data.tables.inference.SummaryMerge;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.TableLimits;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.experiments.sites.PrivateExamples;
import dev.garrison.experiments.sites.SiteData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files among the resources were written by other programs; see make.py there. */
class FileMetadataTest {
  private static final Path FILES = Path.of("src/test/resources/formats");
  private static final String THOROUGH = "missing:mean";

  @TempDir Path folder;

  /** Each has 1.5, 36 and 60 hours. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "arrow-s.parquet",
        "arrow-ms.parquet",
        "arrow-ns.parquet",
        "duckdb.parquet",
        "fastparquet.parquet",
        "pandas.xlsx",
        "openpyxl.xlsx",
        "pandas.csv"
      })
  void durationsComeInTheUnitOfTraining(String name) {
    Path file = FILES.resolve("stays/" + name);
    Encoded read = encode(stays(", \"unit\": \"duration[s]\""), file);
    assertEquals(List.of(5400f, 129_600f, 216_000f), read.inputs());
    Tables.assertSays(null, read.notes());
  }

  private static String stays(String unit) {
    return """
    {"format": 2, "inputs": "table", "columns": [{"name": "stay", "kind": "number"%s}],
     "label": {"name": "y", "kind": "number"}}\
    """
        .formatted(unit);
  }

  @Test
  void trainingRecordsTheUnitAndKeepsTheStoredNumbers() {
    Path file = FILES.resolve("stays/arrow-ms.parquet");
    CsvTable table =
        Tables.read(
            file,
            "scale:false,task:regression,test-file:" + FILES.resolve("stays/arrow-ns.parquet"));
    float[] milliseconds = {5.4e6f, 1.296e8f, 2.16e8f};
    assertArrayEquals(milliseconds, Tables.inputs(table.split().train()));
    assertArrayEquals(milliseconds, Tables.inputs(table.split().test()));
    assertEquals(Map.of("stay", "duration[ms]"), table.split().train().annotations().units());
  }

  @Test
  void aSchemaWithoutAUnitKeepsItsReadingAndWarns() {
    Encoded read = encode(stays(""), FILES.resolve("stays/arrow-ms.parquet"));
    assertEquals(List.of(5.4e6f, 1.296e8f, 2.16e8f), read.inputs());
    Tables.assertSays("column stay: its durations are read as milliseconds", read.notes());
  }

  @Test
  void plainNumbersAreInTheSchemasUnitWithAWarning() {
    Encoded read =
        encode(stays(", \"unit\": \"duration[s]\""), Tables.write(folder, "stay~90~1 day~"));
    assertEquals(List.of(90f, 86_400f), read.inputs());
    Tables.assertSays("column stay: it held durations in training", read.notes());
  }

  @Test
  void roundedAmountsAreNotTakenForTheDurationsOfPandas() throws IOException {
    for (double divisor : List.of(1.0, 100.0, 7.0, 1440.0)) {
      Path file =
          TypedFiles.workbook(
              folder.resolve("a.xlsx"),
              text("x", "y"),
              40,
              k -> number(k * k / divisor, TypedFiles.WHOLE) + number(k % 2, 0),
              "",
              "");
      assertEquals(divisor == 1440, TypedFiles.json(Tables.read(file, "")).contains("duration[d]"));
    }
  }

  @Test
  void aFoldersFilesMayHaveDifferentUnits() throws IOException {
    Files.copy(FILES.resolve("stays/arrow-s.parquet"), folder.resolve("a.parquet"));
    Files.copy(FILES.resolve("stays/arrow-ns.parquet"), folder.resolve("b.parquet"));
    assertArrayEquals(
        new float[] {5400, 129_600, 216_000, 5400, 129_600, 216_000},
        Tables.inputs(
            Tables.read(folder, "scale:false,task:regression,test-file:" + folder)
                .split()
                .train()));
  }

  @Test
  void sitesMergeTheirSummariesInOneUnitAndReadInItAlsoUnderABudget() throws IOException {
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      Map<String, SiteData> sites = new TreeMap<>();
      for (String unit : List.of("s", "ms", "ns")) {
        Path file = FILES.resolve("stays/arrow-" + unit + ".parquet");
        sites.put(
            unit,
            new SiteData(
                registry,
                PluginSpec.parse(
                    "csv,label:y,task:regression,file:" + file + ",test-file:" + file)));
      }
      String json =
          new SummaryMerge(Maps.transformValues(sites, site -> site.summary(1)), 0, 1).toJson();
      Path schema = Files.writeString(folder.resolve("schema.json"), json);
      for (SiteData site : sites.values()) {
        // The hours have the mean 32.5 and the deviation 24.01, and a summary keeps three digits
        float[] expected = {-31 / 24.01f, 3.5f / 24.01f, 27.5f / 24.01f};
        assertArrayEquals(expected, Tables.inputs(site.read(schema).train()), 0.01f);
        assertArrayEquals(
            expected,
            Tables.inputs(PrivateExamples.read(site, Optional.empty(), schema).data().train()),
            0.01f);
      }
    }
  }

  @Test
  void durationsAsTextAreReadOrGetAdviceInIsolation() {
    Path file =
        Tables.write(folder, "stay,y", 48, k -> "%d\u00a0days 06:00:00,%d".formatted(k, k % 2));
    Tables.assertSays(
        "if it holds durations, say number:stay", Tables.read(file, "isolated:true").notes());
    for (String arguments : List.of("isolated:false", "isolated:true,number:stay")) {
      CsvTable table = Tables.read(file, arguments + ",scale:false");
      Tables.assertSays(null, table.notes());
      assertEquals(List.of(0.25f, 1.25f), encode(table, file).inputs().subList(0, 2));
    }
  }

  @Test
  void aWordAmongDurationsIsNamed() {
    Path file =
        Tables.write(
            folder,
            "stay,x,y",
            48,
            k -> (k == 5 ? "long" : k + " days 06:00:00") + "," + k % 5 + "," + k % 2);
    Tables.assertSays(
        "correct cells like \"long\" and say number:stay",
        Tables.read(file, THOROUGH + ",identifiers:drop").notes());
  }

  @Test
  void aParquetTimeKeepsItsZone() {
    CsvTable table = Tables.read(FILES.resolve("tokyo.parquet"), "");
    Encoded own = encode(table, FILES.resolve("tokyo.parquet"));
    String rows = "time~2024-01-01 09:00:00%1$s~2024-01-01 10:00:00%1$s~";
    Encoded zoned = encode(table, Tables.write(folder, rows.formatted("+09:00")));
    assertEquals(new Encoded(own.inputs().subList(0, 2), List.of()), zoned);
    Tables.assertSays(
        "but the training rows have +09:00",
        encode(table, Tables.write(folder, rows.formatted(""))).notes());
  }

  @Test
  void damagedNotesOfAWriterGetAWarning() throws IOException {
    Path file =
        regions(
            folder.resolve("a.parquet"),
            "US",
            footer ->
                footer.addToKey_value_metadata(new KeyValue("ARROW:schema").setValue("/////w==")));
    Tables.assertSays("cannot be read (ARROW:schema)", Tables.read(file, "missing:mean").notes());
  }

  private static Path regions(Path file, String third, Consumer<FileMetaData> change)
      throws IOException {
    return TypedFiles.parquet(
        file,
        40,
        List.of(
            new Stored("region", TEXT, k -> List.of("EMEA", "APAC", third, "").get(k % 4)),
            new Stored("y", LONG, k -> k % 3)),
        change);
  }

  private static Set<String> categories(Schema schema) {
    return Set.copyOf(
        ((Column.Categorical) ((TableInputs) schema.inputs()).columns().get(0)).categories());
  }

  @Test
  void aTypedStringIsNoMissingValue() throws IOException {
    Path file = regions(folder.resolve("a.parquet"), "NA", footer -> {});
    Set<String> all = Set.of("EMEA", "APAC", "NA");
    CsvTable earlier = Tables.read(file, "missing:mean,isolated:true");
    assertEquals(Set.of("EMEA", "APAC"), categories(earlier.schema()));
    Tables.assertSays(
        "the string \"NA\" counts as missing; if it is a real value, say 'missing-values:()'",
        earlier.notes());
    for (String arguments : List.of(THOROUGH, "missing:mean,missing-values:()")) {
      CsvTable table = Tables.read(file, arguments);
      assertEquals(all, categories(table.schema()));
      assertFalse(table.notes().toString().contains("counts as missing"));
    }
    assertEquals(
        all,
        categories(
            ManifestMaker.of(PluginSpec.parse("csv,label:y,missing:mean,file:" + folder))
                .schema()));
  }

  @Test
  void theStringsOfSparksShardsAreTypedToo() {
    Tables.write(
        folder, "region,y", 40, k -> List.of("EMEA", "APAC", "NA", "").get(k % 4) + "," + k % 3);
    PluginSpec data = PluginSpec.parse("csv,label:y,missing:mean,category:region,file:" + folder);
    assertEquals(
        Set.of("EMEA", "APAC", "NA"),
        categories(
            Schema.parse(
                ManifestMaker.schemaOfTyped(data, ShardOrigin.TYPED_TABLE, Set.of()), "typed")));
    assertEquals(Set.of("EMEA", "APAC"), categories(ManifestMaker.of(data).schema()));
  }

  @Test
  void theRowGroupsDecideTheNumberOfRows() throws IOException {
    Path file = regions(folder.resolve("a.parquet"), "US", footer -> footer.setNum_rows(0));
    assertEquals(32, Tables.read(file, "missing:mean,split:random").split().train().size());
    regions(file, "US", footer -> footer.getRow_groups().get(0).setNum_rows(39));
    Tables.assertRefuses("damaged", () -> Tables.read(file, "missing:mean"));
  }

  @Test
  void lz4NeedsNoFrame() throws IOException {
    // The bare blocks of LZ4_RAW, under the name that older writers gave them
    byte[] bytes = Files.readAllBytes(FILES.resolve("lz4.parquet"));
    Path file =
        TypedFiles.withFooter(
            folder.resolve("a.parquet"),
            bytes,
            footer ->
                footer
                    .getRow_groups()
                    .get(0)
                    .getColumns()
                    .forEach(chunk -> chunk.getMeta_data().setCodec(CompressionCodec.LZ4)));
    assertEquals(
        Tables.fingerprint(Tables.read(FILES.resolve("lz4.parquet"), "missing:mean")),
        Tables.fingerprint(Tables.read(file, "missing:mean")));
  }

  @Test
  @Tag("gate")
  void aParquetRowHasTheLimitOfALineInTheColumnsThatAreUsed() throws IOException {
    Path file =
        TypedFiles.parquet(
            folder.resolve("a.parquet"),
            10,
            List.of(
                new Stored("note", TEXT, k -> "a".repeat(k == 3 ? TableLimits.ROW_LENGTH + 1 : 1)),
                new Stored("x", LONG, k -> k * k),
                new Stored("y", LONG, k -> k % 2)),
            footer -> {});
    Tables.assertRefuses(
        "line 5: column note makes the row longer than the limit", () -> Tables.read(file, ""));
    assertEquals(8, Tables.read(file, "drop:note,split:random").split().train().size());
  }

  @Test
  void datesAsTextGetOnlyTheirAdvice() throws IOException {
    Path file =
        TypedFiles.parquet(
            folder.resolve("a.parquet"),
            90,
            List.of(
                new Stored("day", TEXT, k -> LocalDate.ofEpochDay(19_000 + k % 30)),
                new Stored("y", LONG, k -> k % 7 % 2)),
            footer -> {});
    List<String> notes = Tables.read(file, "").notes();
    Tables.assertSays("say date:day", notes);
    assertFalse(notes.toString().contains("no number or date"), notes::toString);
  }

  private Path branches(String name, boolean merged) throws IOException {
    return TypedFiles.workbook(
        folder.resolve(name),
        text("branch", "x", "y"),
        30,
        k ->
            (merged && k % 10 > 0 ? "<c/>" : text("B" + k / 10))
                + number(k * k, 0)
                + number(k % 2, 0),
        merged
            ? "<mergeCells><mergeCell ref='A2:A11'/><mergeCell ref='A12:A21'/><mergeCell ref='A22:A31'/></mergeCells>"
            : "",
        "");
  }

  @Test
  void eachRowOfAMergedCellHasItsValue() throws IOException {
    Path merged = branches("merged.xlsx", true);
    Path plain = branches("plain.xlsx", false);
    CsvTable table = Tables.read(merged, THOROUGH);
    assertEquals(Tables.fingerprint(Tables.read(plain, THOROUGH)), Tables.fingerprint(table));
    assertEquals(new Encoded(encode(table, plain).inputs(), List.of()), encode(table, merged));
    assertTrue(TypedFiles.json(table).contains("\"fill-merged\": true"));
    Path schema = Files.writeString(folder.resolve("schema.json"), TypedFiles.json(table));
    assertEquals(
        Tables.fingerprint(table), Tables.fingerprint(Tables.read(merged, "schema:" + schema)));
  }

  @Test
  void theIsolatedReadingAndItsSchemasNameMergingAsTheCause() throws IOException {
    Path merged = branches("merged.xlsx", true);
    CsvTable table = Tables.read(merged, "missing:mean,isolated:true");
    for (List<String> notes : List.of(table.notes(), encode(table, merged).notes())) {
      Tables.assertSays(
          "merged cells give their value only to their first row, so cells like A3", notes);
      Tables.assertSays("27 in branch", notes);
    }
  }

  @ParameterizedTest
  @CsvSource({"1,0,'formulas without a stored result, like B2,'", "1,1,", "0,0,"})
  void formulasThatAllStoreZeroGetAWarningIfTheWorkbookAwaitsCalculation(
      int flag, int last, String warning) throws IOException {
    Path file =
        TypedFiles.workbook(
            folder.resolve("a.xlsx"),
            text("y", "stay"),
            3,
            k -> number(k, 0) + "<c><f>A2*2</f><v>%d</v></c>".formatted(k == 2 ? last : 0),
            "",
            "<calcPr fullCalcOnLoad='%d'/>".formatted(flag));
    Tables.assertSays(warning, encode(stays(""), file).notes());
  }

  @Test
  void isoDatesAndManyArrayFormulasAreRead() throws IOException {
    Path file =
        TypedFiles.workbook(
            folder.resolve("a.xlsx"),
            text("day", "x", "y"),
            200,
            k ->
                "<c t='d' s='1'><v>%sT12:00:00</v></c><c><f t='array' ref='B%d'>SUM(1)</f><v>%d</v></c>"
                        .formatted(LocalDate.ofEpochDay(k), k + 2, k * k)
                    + number(k % 2, 0),
            "",
            "");
    assertEquals(
        List.of(0.5f, 0f, 1.5f, 1f, 2.5f, 4f),
        encode(Tables.read(file, "scale:false"), file).inputs().subList(0, 6));
  }

  private Path contracts(String open) {
    return Tables.write(
        folder,
        "ends,y",
        600,
        k -> (k % 100 == 0 ? open : LocalDate.ofEpochDay(19_000 + k * 37 % 700)) + "," + k % 7 % 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"9999-12-31", "0001-01-01 00:00:00"})
  void theEndsOfTheCalendarAreMissing(String open) {
    CsvTable table = Tables.read(contracts(open), THOROUGH);
    assertEquals(
        Tables.fingerprint(Tables.read(contracts(""), THOROUGH)), Tables.fingerprint(table));
    Tables.assertSays("6 in ends (\"" + open + "\")", table.notes());
    assertEquals(encode(table, contracts("")).inputs(), encode(table, contracts(open)).inputs());
    assertEquals(encode(table, contracts("")).inputs(), encode(table, contracts("NULL")).inputs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"9999-12-31", "1900-01-01", "1970-01-01"})
  void aPlaceholderDateIsNamedWithARemedy(String open) {
    Tables.assertSays(
        "column ends: %1$s fills 6 of 600 rows, and the others lie from 2022-01-09 to 2023-12-08; if it stands for a missing value, say missing-values:%1$s"
            .formatted(open),
        Tables.read(contracts(open), "isolated:true").notes());
    assertEquals(
        Tables.fingerprint(Tables.read(contracts(""), "missing:mean")),
        Tables.fingerprint(Tables.read(contracts(open), "missing:mean,missing-values:" + open)));
  }

  @ParameterizedTest
  @CsvSource({"isolated:true,100", "isolated:false,100", "guesses:lossy,99", "date:day,100"})
  void aMistypedYearIsAGrossOutlier(String arguments, int rows) {
    Path file =
        Tables.write(
            folder,
            "day,y",
            100,
            k -> (k == 7 ? "2204-01-05" : LocalDate.ofEpochDay(19_000 + k)) + "," + k % 2);
    CsvTable table = Tables.read(file, arguments + ",test-file:" + file);
    Tables.assertSays("line 9: column day: 2204-01-05 is far from the other cells", table.notes());
    assertEquals(rows, table.split().train().size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x,y           | %d,%d.5,%s
          x;y           | %d;%d,5;%s
          x,y           | %d,%d,%s
          "x","y"       | "car %d",%d,"%s"
          "x" "y"       | "car %d" %d "%s"
          """)
  void rowNamesOfRAreLeftOut(String header, String row) {
    CsvTable table =
        Tables.read(
            Tables.write(
                folder, header, 30, k -> row.formatted(k + 1, k * k, k % 2 == 0 ? "no" : "yes")),
            "label:y");
    assertEquals(
        List.of("x"),
        ((TableInputs) table.schema().inputs()).columns().stream().map(Column::name).toList());
    assertEquals(new Label.Classes("y", ImmutableList.of("no", "yes")), table.schema().label());
    Tables.assertSays("one name too few", table.notes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"x,z,y|%d,%d,25,%s", "id,name,y|%d,Smith %d, Ann,%s", "x,y|%2$d,5,%3$s"})
  void aBareSeparatorInEveryRowIsNotTakenForRowNames(String header, String row) {
    Path file =
        Tables.write(
            folder, header, 30, k -> row.formatted(k + 1, k * k, k % 2 == 0 ? "no" : "yes"));
    Tables.assertRefuses("cells, as in the first line", () -> Tables.read(file, "label:y"));
  }
}
