package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;

import com.google.common.collect.ImmutableMap;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.Treatment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableCacheTest {
  private static final TableOptions OPTIONS =
      new TableOptions(
          Optional.empty(),
          Optional.empty(),
          false,
          TableOptions.Identifiers.DROP,
          Optional.empty(),
          false,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          OptionalInt.empty(),
          TableOptions.NotationScope.BY_SOURCE,
          Treatment.Totals.DROP,
          false,
          TableOptions.Findings.ACT,
          TableOptions.Guesses.LOSSLESS,
          TableOptions.Codes.STRICT);

  @TempDir private Path folder;
  private final TableCache cache = new TableCache();

  @ParameterizedTest
  @CsvSource({"0., true", "2020-03-1, false"})
  void aReadingWithACalendarServesOneWithoutUnlessThereAreDates(String cell, boolean kept)
      throws IOException {
    TableRequest request = request(cell, 1);
    Table first = cache.load(request, OPTIONS.withCalendar(), SchemaAnnotations.NONE);
    Table second = cache.load(request, OPTIONS, SchemaAnnotations.NONE);
    Table fresh = Table.load(request, OPTIONS, SchemaAnnotations.NONE);
    assertEquals(kept, first.train().equals(second.train()));
    assertEquals(fresh.schema(), second.schema());
    assertEquals(fresh.notes(), second.notes());
    assertEquals(fresh.train().fingerprint(), second.train().fingerprint());
  }

  @Test
  void anotherSplitIsReadAnew() throws IOException {
    assertNotSame(
        cache.load(request("0.", 1), OPTIONS, SchemaAnnotations.NONE).train(),
        cache.load(request("0.", 2), OPTIONS, SchemaAnnotations.NONE).train());
  }

  private TableRequest request(String cell, long seed) throws IOException {
    StringBuilder text = new StringBuilder("x,y\n");
    for (int k = 0; k < 40; k++) {
      text.append(cell).append(k % 7).append(k % 2 == 0 ? ",a\n" : ",b\n");
    }
    return new TableRequest(
        Files.writeString(folder.resolve("table.csv"), text),
        TableFormat.AUTO,
        Optional.empty(),
        0.2,
        seed,
        "y",
        Optional.empty(),
        ImmutableMap.of(),
        TableInputs.Missing.MEAN,
        Optional.empty(),
        true,
        Optional.empty());
  }
}
