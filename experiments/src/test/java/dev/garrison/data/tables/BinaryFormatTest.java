package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Batch;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.inference.ShardOrigin;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.data.tables.reading.VectorEncoder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.shards.ManifestMaker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BinaryFormatTest {
  @TempDir Path folder;

  /**
   * Returns 41 rows with a year in element 5 of a vector, and with 9 in element 70,000 of the odd
   * ones.
   */
  private static byte[] table() {
    ByteBuffer file =
        ByteBuffer.allocate(4096).put("\0GROWS\0\1".getBytes(StandardCharsets.UTF_8)).putInt(32);
    for (String cell : List.of("v", "TEXT", "y", "NUMBER")) {
      file.put((byte) 3).putInt(cell.length()).put(cell.getBytes(StandardCharsets.UTF_8));
    }
    for (int row = 0; row < 41; row++) {
      int odd = row % 2;
      file.putInt(30 + 12 * odd)
          .put((byte) 6)
          .putInt(1 << 18)
          .putInt(1 + odd)
          .putInt(5)
          .putDouble(2020 + 2 * odd);
      if (odd == 1) {
        file.putInt(70_000).putDouble(9);
      }
      file.put((byte) 2).putLong(odd);
    }
    file.putInt(0).flip();
    byte[] bytes = new byte[file.remaining()];
    file.get(bytes);
    return bytes;
  }

  private Path write(byte[] bytes) throws IOException {
    return Files.write(folder.resolve("t.rows"), bytes);
  }

  private StreamedTable reader() throws IOException {
    String json =
        ManifestMaker.schemaOfTyped(
            PluginSpec.parse("csv,label:y,text:v").set("file", write(table()).toString()),
            ShardOrigin.TYPED_TABLE,
            Set.of());
    return new StreamedTable(
        Schema.parse(json, "schema"), SchemaAnnotations.NONE, TableFormat.AUTO);
  }

  @Test
  void theElementsThatOccurBecomeInputsOnOneScale() throws IOException {
    Dataset rows = reader().load(write(table()), Optional.empty());
    Batch batch = new Batch(rows.shape(), 2);
    rows.read(0, batch, 0);
    rows.read(1, batch, 1);
    assertEquals(41, rows.size());
    assertArrayEquals(new float[] {0, 0, 4, 4}, batch.inputs());
  }

  @Test
  void aTextIsNotTakenForAVector() throws IOException {
    StreamedTable reader = reader();
    Path csv = Files.writeString(folder.resolve("t.csv"), "v,y\nsome words,1\nother words,0\n");
    String message =
        assertThrows(UserException.class, () -> reader.load(csv, Optional.empty())).getMessage();
    assertTrue(message.contains(VectorEncoder.ONLY_ON_SPARK), message);
  }

  @Test
  void aFileThatIsCutOffAnywhereIsRefused() throws IOException {
    StreamedTable reader = reader();
    for (int length = 8; length < 130; length++) {
      Path cut = write(Arrays.copyOf(table(), length));
      String message =
          assertThrows(UserException.class, () -> reader.load(cut, Optional.empty())).getMessage();
      assertTrue(message.contains("damaged or cut off"), message);
    }
  }
}
