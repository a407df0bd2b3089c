package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.reading.FileFormat;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.RowSource;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.formats.DataFile;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.sites.PrivateExamples;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.experiments.sites.SiteTableArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files were written by pandas, pyarrow, Spark, openpyxl and XlsxWriter; see make.py there. */
class FileFormatsTest {
  private static final Path FILES = Path.of("src/test/resources/formats");

  @TempDir Path folder;

  private static PluginSpec spec(Path file, String arguments) {
    return PluginSpec.parse("csv,missing:mean," + arguments).set("file", file.toString());
  }

  private static CsvTable read(Path file, String arguments) {
    SiteTableArguments given = spec(file, arguments).bind(SiteTableArguments.class);
    return CsvTable.read(given.choices(), given.reading(), given.further(), new TableCache());
  }

  private static CsvTable read(String name, String arguments) {
    return read(FILES.resolve(name), arguments);
  }

  private static List<List<String>> cells(Path file) {
    try (RowSource rows =
        FileFormat.rows(
            file,
            TableFormat.AUTO,
            new FileFormat.Expectation(List.of(), false),
            new Notes(file))) {
      return Stream.generate(rows::next).takeWhile(Objects::nonNull).map(Row::cells).toList();
    }
  }

  private static float[] inputs(String name, Schema schema) {
    float[] inputs = new float[61 * schema.shape().features()];
    try (ExampleEncoder encoder = new ExampleEncoder(schema, SchemaAnnotations.NONE);
        var examples = encoder.open(FILES.resolve(name), "", Optional.empty())) {
      assertEquals(60, examples.read(inputs, 61));
    }
    return inputs;
  }

  private static void assertRefused(String part, Runnable reading) {
    String message = assertThrows(UserException.class, reading::run).getMessage();
    assertTrue(message.contains(part) && message.lines().count() == 1, message);
  }

  private static void assertSays(String part, CsvTable table) {
    assertTrue(table.notes().toString().contains(part), table.notes()::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pandas.parquet",
        "pyarrow",
        "spark",
        "gzip.parquet",
        "brotli.parquet",
        "lz4.parquet",
        "none.parquet",
        "zstd-v2.parquet",
        "openpyxl.xlsx",
        "report.xlsx"
      })
  @Tag("gate")
  void aTableGivesTheExamplesOfItsCsv(String name) {
    CsvTable text = read("members.csv", "label:renewed,calendar:true");
    CsvTable other = read(name, "label:renewed,calendar:true");

    assertEquals(text.split().train().fingerprint(), other.split().train().fingerprint());
    assertEquals(text.split().test().fingerprint(), other.split().test().fingerprint());
    assertArrayEquals(inputs("members.csv", text.schema()), inputs(name, text.schema()));
    assertArrayEquals(inputs("members.csv", text.schema()), inputs("members.csv", other.schema()));
    assertEquals("csv", DataFile.experiment(FILES.resolve(name).toString()).name());
  }

  @Test
  void sitesSummarizeAndReadThemAlsoUnderABudget() throws IOException {
    Path schema =
        Files.writeString(
            folder.resolve("schema.json"), read("members.csv", "label:renewed").schema().toJson());
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      Function<String, SiteData> site =
          name -> new SiteData(registry, spec(FILES.resolve(name), "label:renewed,drop:paid"));
      for (String name : List.of("pyarrow", "openpyxl.xlsx")) {
        assertEquals(
            site.apply("members.csv").summary(5).toJson(), site.apply(name).summary(5).toJson());
        SiteData whole = new SiteData(registry, spec(FILES.resolve(name), "label:renewed"));
        assertEquals(48, whole.read(schema).train().size());
        PrivateExamples rows = PrivateExamples.read(whole, Optional.of("age"), schema);
        assertEquals(60, rows.usableTrainingRows() + rows.usableTestRows());
      }
      assertRefused(
          "choose one with sheet:NAME",
          () -> PrivateExamples.read(site.apply("report.xlsx"), Optional.empty(), schema));
    }
  }

  @Test
  void parquetsTypesKeepTheirValues() {
    assertEquals(
        List.of(
            List.of(
                "",
                "",
                "4294967295",
                "18446744073709551615",
                "9007199254740993",
                "-1.5",
                "-1.250",
                "1969-12-31 23:59:59.999999999Z",
                "09:30:00",
                "00000000-0000-0000-0000-000000000001",
                ""),
            Collections.nCopies(11, "")),
        cells(FILES.resolve("types.parquet")));
  }

  @Test
  void stringsAndCategoriesAreNotGuessedToBeNumbers() {
    CsvTable table = read("codes.parquet", "label:y,drop:tags,separator:tab");

    assertEquals(2 + 3, table.schema().shape().features());
    assertSays("say number:zip", table);
    assertSays("separator does not apply", table);
    assertEquals(
        1 + 3, read("codes.parquet", "label:y,drop:tags,number:zip").schema().shape().features());
  }

  @ParameterizedTest
  @ValueSource(strings = {"label:y", "label:tags", "label:y,category:tags"})
  void aNestedColumnIsRefusedByName(String arguments) {
    assertRefused("column tags is nested", () -> read("codes.parquet", arguments));
  }

  @Test
  void aFolderMustHoldOneWholeTable() throws IOException {
    Files.copy(FILES.resolve("none.parquet"), folder.resolve("part-2.parquet"));
    Path second = Files.copy(FILES.resolve("codes.parquet"), folder.resolve("part-10.parquet"));
    assertRefused(
        "part-10.parquet: differs from the files before it in column age", () -> cells(folder));
    Files.write(second, Arrays.copyOf(Files.readAllBytes(second), 500));
    assertRefused("part-10.parquet: is truncated", () -> cells(folder));
    Files.createDirectory(folder.resolve("_delta_log"));
    assertRefused("Delta Lake", () -> cells(folder));
    Files.createFile(folder.resolve("cat.png"));
    assertEquals("imagenet", DataFile.experiment(folder.toString()).name());
  }

  @ParameterizedTest
  @ValueSource(strings = {"none.parquet", "openpyxl.xlsx"})
  void aChangedByteIsFoundByItsChecksum(String name) throws IOException {
    byte[] bytes = Files.readAllBytes(FILES.resolve(name));
    bytes[100] ^= 1;
    Path file = Files.write(folder.resolve(name), bytes);
    assertRefused("damaged", () -> cells(file));
  }

  @Test
  void aCellsFormatTellsDatesAndCodesFromNumbers() {
    assertEquals(
        List.of(
            List.of(
                "01067",
                "0.125",
                "3",
                "12:00:00",
                "1.5",
                "2024-01-01",
                "2024-01-01 06:00:00",
                "-2",
                "a\rb",
                "6")),
        cells(FILES.resolve("cells.xlsx")));
  }

  @Test
  void theNotationOfTextDoesNotTouchStoredNumbers() {
    CsvTable table = read("mixed.xlsx", "label:y,scale:false");
    float[] inputs = new float[3 * table.schema().shape().features()];
    try (TableReader reader =
        TableReader.open(
            FILES.resolve("mixed.xlsx"),
            table.schema(),
            SchemaAnnotations.NONE,
            "",
            Optional.empty())) {
      reader.read(inputs, 3);
    }
    int width = inputs.length / 3;

    assertEquals(
        List.of(1.526f, 2.5f, 1526f), List.of(inputs[0], inputs[width], inputs[2 * width]));
    assertSays("formulas without a stored result, like A5", table);
  }

  @Test
  void aSheetIsFoundOrNamed() {
    assertSays("reads the sheet \"Members\", and not Legend", read("report.xlsx", "label:renewed"));
    assertEquals(16, read("report.xlsx", "label:renewed,sheet:old").split().train().size());
    assertEquals(48, read("report.xlsx", "label:renewed,sheet:2").split().train().size());
    assertRefused(
        "one of Legend, Old, Members", () -> read("report.xlsx", "label:renewed,sheet:New"));
  }

  @Test
  void aWorkbookThatUnpacksTooFarIsRefusedUnread() throws IOException {
    Path file = folder.resolve("large.xlsx");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry("xl/workbook.xml"));
      zip.write(new byte[17 << 20]);
    }
    assertRefused("limit of 100 times its size", () -> cells(file));
  }
}
