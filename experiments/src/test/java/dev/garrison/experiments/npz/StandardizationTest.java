package dev.garrison.experiments.npz;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.Batch;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.CsvChoices;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StandardizationTest {
  @TempDir private Path folder;

  private Dataset scaled(byte[] x) throws IOException {
    Path file = folder.resolve("a.npz");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String name : List.of("x_train", "x_test", "y_train", "y_test")) {
        zip.putNextEntry(new ZipEntry(name + ".npy"));
        zip.write(name.startsWith("x") ? x : Npys.floats("2,", 100, 300));
      }
    }
    return Standardization.of(
            NpzData.load(
                file,
                CsvChoices.Task.REGRESSION,
                OptionalInt.empty(),
                Optional.empty(),
                TestShare.DEFAULTS),
            true)
        .split()
        .test();
  }

  private static void assertSecondExample(Dataset data, float[] raw, float... expected) {
    Batch batch = new Batch(data.shape(), 1);
    data.read(1, batch, 0);
    assertArrayEquals(expected, batch.inputs());
    assertArrayEquals(new float[] {1}, batch.targets());
    assertEquals(new Label.Value("label", new Scaling(200, 100)), data.schema().label());
    try (ExampleEncoder encoder =
        new ExampleEncoder(Schema.parse(data.schema().toJson(), ""), SchemaAnnotations.NONE)) {
      // Predictions scale pixels in single precision
      assertArrayEquals(expected, encoder.encode(raw, List.of(raw.length)), 1e-6f);
    }
  }

  @Test
  void columnsAreStandardizedAndAConstantOneNeverCounts() throws IOException {
    assertSecondExample(
        scaled(Npys.floats("2, 3", 10, 7, 4, 30, 7, 2)), new float[] {30, 5000, 2}, 1, 0, -1);
  }

  @Test
  void aConstantColumnIsMarkedAsInATableSoThatImportedModelsGetItsValue() throws IOException {
    TableInputs table = (TableInputs) scaled(Npys.floats("2, 2", 1, 7, 3, 7)).schema().inputs();
    assertEquals(ConstantColumns.scaling(7), ((Column.Numeric) table.columns().get(1)).scaling());
  }

  @Test
  void pixelsShareTheScalingOfTheirChannel() throws IOException {
    assertSecondExample(
        scaled(Npys.floats("2, 1, 2", 0, 200, 0, 200)), new float[] {0, 200}, -1, 1);
  }

  @Test
  void eachChannelOfASequenceIsStandardized() throws IOException {
    assertSecondExample(
        scaled(Npys.floats("2, 2, 2", -1, 5000, -1, 5000, 3, 1000, 3, 1000)),
        new float[] {3, 1000, 3, 1000},
        1,
        -1,
        1,
        -1);
  }

  @Test
  void squareImagesFromZeroToOneStay() throws IOException {
    assertSecondExample(scaled(Npys.floats("2, 1, 1", 0, 0.5)), new float[] {0.5f}, 0.5f);
  }
}
