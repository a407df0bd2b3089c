package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LosslessReadingTest {
  @TempDir private Path folder;

  private static List<Column> columns(CsvTable table) {
    return ((TableInputs) table.schema().inputs()).columns();
  }

  private static double mean(CsvTable table) {
    return ((Column.Numeric) columns(table).get(0)).scaling().mean();
  }

  private String mapping(String entry) {
    return "label:y,mapping:" + Tables.write(folder, "{\"columns\": {\"x\": " + entry + "}}");
  }

  /** Encodes one new row under the stored schema, and returns the notes. */
  private List<String> predict(CsvTable table, String text, float[] inputs) {
    Path schema = Tables.write(folder, table.split().train().annotations().toJson(table.schema()));
    try (TableReader reader =
        TableReader.open(
            Tables.write(folder, text),
            Schema.read(schema),
            SchemaAnnotations.read(schema),
            "",
            Optional.empty())) {
      assertEquals(1, reader.read(inputs, 2));
      return reader.notes();
    }
  }

  @ParameterizedTest
  @CsvSource({"0.5,auto", "0.5,comma", "1.125,auto", "1.125,comma"})
  void aMappedNumberSaysNothingAboutTheFilesNotation(double value, String decimal) {
    Path file = Tables.write(folder, "x;y~<LOD;a~5,112;b");
    CsvTable table =
        Tables.read(
            file,
            mapping("{\"values\": {\"<LOD\": " + value + "}}")
                + ",test-file:"
                + file
                + ",decimal:"
                + decimal);
    assertEquals(value / 2 + 5.112 / 2, mean(table));
  }

  @Test
  void mappedValuesThatMatchNoCellAreNamed() {
    Path file = Tables.write(folder, "x,y~Male,a~Female,b~Male,b");
    Tables.assertSays(
        "no cell matches the mapping's values (M, F)",
        Tables.read(file, mapping("{\"values\": {\"M\": 1, \"F\": 0}}")).notes());
  }

  @Test
  void theAdviceOnAPlaceholderWorksBesideAConversionAndOtherSpellings() {
    Path file =
        Tables.write(
            folder, "x,y", 60, k -> (k == 0 ? "NA" : k < 9 ? "-9" : "4." + k) + "," + k % 2);
    String arguments = mapping("{\"multiply\": 38.67}") + ",missing:mean";
    assertTrue(mean(Tables.read(file, arguments)) > 4 * 38.67);
    Tables.assertSays(
        "say 'missing-values:(NA,-9)'", Tables.read(file, arguments + ",isolated:true").notes());
    assertTrue(mean(Tables.read(file, arguments + ",missing-values:(NA,-9)")) > 4 * 38.67);
  }

  @ParameterizedTest
  @CsvSource({
    "+09:00,'',the training rows have +09:00",
    "'',+09:00,the schema records no zone",
    "+09:00,+09:00,",
    "+09:00,Z,",
    "Z,'',"
  })
  void aTimeThatLosesOrGainsItsZoneGetsAWarning(String trained, String later, String warning) {
    CsvTable table =
        Tables.read(
            Tables.write(
                folder,
                "t,x,y",
                96,
                k -> "2024-06-03T%02d:00:00%s,%d,%d".formatted(k % 24, trained, k % 7, k % 2)),
            "calendar:true,split:random");
    Tables.assertSays(
        warning, predict(table, "t,x~2024-06-03 12:00:00" + later + ",1", new float[64]));
  }

  @Test
  void oneCommonUnitIsReadAndAnotherRefused() {
    Path file = Tables.write(folder, "w,x,y", 60, k -> k + ".5 kg," + k % 7 + "," + k % 2);
    CsvTable plain =
        Tables.read(Tables.write(folder, "w,x,y", 60, k -> k + ".5," + k % 7 + "," + k % 2), "");
    CsvTable table = Tables.read(file, "identifiers:drop");
    assertEquals(Tables.fingerprint(plain), Tables.fingerprint(table));
    Tables.assertSays("are read as numbers", predict(table, "w,x~3kg,1", new float[2]));
    Tables.assertRefuses(
        "expected a number in kg", () -> predict(table, "w,x~3 g,1", new float[2]));
    Tables.assertSays("say number:w", Tables.read(file, "identifiers:drop,isolated:true").notes());
    assertEquals(Tables.fingerprint(plain), Tables.fingerprint(Tables.read(file, "number:w")));
  }

  @Test
  void aMistypedCellIsNamedAndSpoilsNoScaling() {
    Path file =
        Tables.write(folder, "h,y", 100, k -> (k == 10 ? 17250 : 150 + k % 40) + "," + k % 2);
    String all = "test-file:" + file;
    Tables.assertSays("line 12: column h: 17250 is far", Tables.read(file, all).notes());
    assertEquals(100, Tables.read(file, all + ",isolated:true").split().train().size());
    assertEquals(100, Tables.read(file, all + ",number:h").split().train().size());
    CsvTable table = Tables.read(file, all);
    assertEquals(100, table.split().train().size());
    assertEquals(100, table.split().test().size());
    assertTrue(mean(table) < 190);
  }

  @Test
  void outliersThatMakeUpAClassStay() {
    Path file = Tables.write(folder, "amount,y", 100, k -> k < 2 ? "90000,fraud" : k + ",fine");
    assertEquals(100, Tables.read(file, "test-file:" + file).split().train().size());
  }

  @Test
  void aMissingNumberIsMarkedInFilesRowsAndArrays() {
    Path file =
        Tables.write(folder, "x,lab,y", 40, k -> k % 7 + "," + (k % 2 == 0 ? "" : k) + "," + k % 2);
    assertEquals(2, columns(Tables.read(file, "missing:mean,isolated:true")).size());
    CsvTable table = Tables.read(file, "missing:mean");
    try (ExampleEncoder encoder = new ExampleEncoder(table.schema(), SchemaAnnotations.NONE)) {
      for (float lab : new float[] {Float.NaN, 3}) {
        float[] inputs = new float[3];
        predict(table, "x,lab~1," + lab, inputs);
        assertEquals(Float.isNaN(lab) ? 1 : 0, inputs[2]);
        assertArrayEquals(inputs, encoder.encode(Map.of("x", 1, "lab", lab)));
        assertArrayEquals(inputs, encoder.encode(new float[] {1, lab}, List.of(2)));
      }
    }
  }

  @Test
  void numbersAmongCodesAreCategories() {
    Path file =
        Tables.write(
            folder, "ward,y", 60, k -> List.of("007", "012", "A10").get(k % 3) + "," + k % 2);
    assertEquals(3, columns(Tables.read(file, "")).get(0).width());
  }

  @Test
  void aTableWithoutInputsSaysWhatWasLeftOut() {
    Path file = Tables.write(folder, "note,y", 60, k -> "message " + k + "," + k % 2);
    Tables.assertRefuses(
        "note is an identifier or free text", () -> Tables.read(file, "identifiers:drop"));
  }

  @ParameterizedTest
  @CsvSource({"16,203,true", "16,60000,false", "8,203,false"})
  void dimImagesOfSixteenBitsGetAWarning(int bits, int brightest, boolean warned)
      throws IOException {
    BufferedImage image =
        new BufferedImage(
            2, 2, bits == 8 ? BufferedImage.TYPE_BYTE_GRAY : BufferedImage.TYPE_USHORT_GRAY);
    image.getRaster().setSample(1, 1, 0, brightest);
    Path file = folder.resolve("scan.png");
    ImageIO.write(image, "png", file.toFile());
    assertEquals(warned, DimImages.warning(Stream.of(file)).isPresent());
  }
}
