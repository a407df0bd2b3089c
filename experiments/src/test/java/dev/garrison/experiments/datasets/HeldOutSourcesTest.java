package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.tables.LoggedWarnings;
import dev.garrison.data.tables.StreamedTable;
import dev.garrison.data.tables.Tables;
import dev.garrison.data.tables.inference.ShardOrigin;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.shards.ManifestMaker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldOutSourcesTest {
  @TempDir private Path folder;

  /** Writes Spark's binary rows, with an input in this unit. */
  private Path rows(String name, double unit) throws IOException {
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    out.write("\0GROWS\0\1".getBytes(StandardCharsets.UTF_8));
    out.writeInt(34);
    for (String cell : List.of("x", "NUMBER", "y", "NUMBER")) {
      out.writeByte(3);
      out.writeInt(cell.length());
      out.write(cell.getBytes(StandardCharsets.UTF_8));
    }
    for (int row = 0; row < 200; row++) {
      out.writeInt(18);
      for (double cell : new double[] {unit * (5 + StrictMath.sin(row)), row % 2}) {
        out.writeByte(1);
        out.writeDouble(cell);
      }
    }
    out.writeInt(0);
    return Files.write(folder.resolve(name), out.toByteArray());
  }

  @Test
  void aSourcesUnitIsNotBlamedOnTheTestRows() throws IOException {
    String schema =
        ManifestMaker.schemaOfTyped(
            PluginSpec.parse("csv,label:y").set("file", rows("sample.rows", 1).toString()),
            ShardOrigin.TYPED_TABLE,
            Set.of());
    StreamedTable table =
        new StreamedTable(Schema.parse(schema, "schema"), SchemaAnnotations.NONE, TableFormat.AUTO);
    Path test = rows("test.rows", 1000);
    try (LoggedWarnings log = new LoggedWarnings()) {
      table.load(test, Optional.of("branch"));
      assertEquals(List.of(), log.lines());
      table.load(test, Optional.empty());
      Tables.assertSays("column x: is far off", log.lines());
    }
  }
}
