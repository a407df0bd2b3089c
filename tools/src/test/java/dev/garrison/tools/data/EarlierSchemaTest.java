package dev.garrison.tools.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierSchemaTest {
  @Test
  void aSchemaWithoutItsDurationsUnitAndZoneStays(@TempDir Path folder) throws IOException {
    String columns =
        "{'name': 'a', 'kind': 'number'}, {'name': 'b', 'kind': 'number'}, {'name': 'c', 'kind': 'date'}";
    Schema schema =
        Schema.parse(
            "{'format': 1, 'inputs': 'table', 'columns': [%s], 'label': {'name': 'y', 'kind': 'number'}}"
                .formatted(columns)
                .replace('\'', '"'),
            "test");
    String earlier = SchemaAnnotations.NONE.withUnits(Map.of("a", "%")).toJson(schema);
    Path file = Files.writeString(folder.resolve("schema.json"), earlier);
    try (Printed printed = new Printed()) {
      Data.write(
          schema,
          SchemaAnnotations.NONE.withUnits(Map.of("a", "%", "b", "duration[ns]", "c", "+09:00")),
          file);
      assertTrue(printed.out().contains("stays as it is"), printed::out);
    }
    assertEquals(earlier, Files.readString(file));
  }
}
