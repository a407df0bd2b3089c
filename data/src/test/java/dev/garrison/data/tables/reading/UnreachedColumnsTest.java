package dev.garrison.data.tables.reading;

import static dev.garrison.data.tables.Tables.assertRefuses;
import static dev.garrison.data.tables.Tables.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.data.output.KeptCell;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads tables whose rows end before the header does, like Mechanical Turk's result files. */
class UnreachedColumnsTest {
  private static final String HEADER = "x,y,Approve,Reject";
  private static final String ARGUMENTS = "label:y,missing:mean";

  @TempDir private Path folder;

  private static String row(int number) {
    return number + ".5," + (number % 2 == 0 ? "calm" : "tense");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",split:hash"})
  void theyAreReadLikeColumnsOfEmptyCells(String split) {
    CsvTable brief =
        Tables.read(Tables.write(folder, HEADER, 1200, k -> row(k)), ARGUMENTS + split);
    Path complete = Tables.write(folder, HEADER, 1200, k -> row(k) + ",,");

    assertEquals(
        Tables.fingerprint(Tables.read(complete, ARGUMENTS + split)), Tables.fingerprint(brief));
    assertSays("these columns count as empty: Approve, Reject", brief.notes());
  }

  @Test
  void aRepeatedHeaderIsStillSkipped() {
    Path joined = Tables.write(folder, HEADER, 41, k -> k == 20 ? HEADER : row(k));
    CsvTable table = Tables.read(joined, ARGUMENTS);
    assertEquals(40, table.split().train().size() + table.split().test().size());
  }

  /** The layout follows the first thousand rows. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          5    | 1,calm,x,  | expected 4 cells, as in the first line, got 2
          1100 | 1,calm,x,  | line 1102: expected 2 cells, as in the first rows, got 4
          1100 | 1,calm,x   | line 1102: expected 2 cells, as in the first rows, got 3
          1100 | 1          | line 1102: expected 2 cells, as in the first rows, got 1
          """)
  void rowsOfUnequalLengthAreRefused(int at, String line, String message) {
    Path file = Tables.write(folder, HEADER, 1200, k -> k == at ? line : row(k));
    assertRefuses(message, () -> Tables.read(file, ARGUMENTS));
  }

  @Test
  void newRowsMayEndBeforeAnyColumnButAnInput() {
    Schema schema = Tables.read(Tables.write(folder, HEADER, 40, k -> row(k)), ARGUMENTS).schema();
    try (TableReader reader =
        TableReader.open(
            Tables.write(folder, "id,x,y~ a ,1.5"),
            schema,
            SchemaAnnotations.NONE,
            "",
            Optional.empty())) {
      reader.keep(List.of("id", "y"));
      assertEquals(1, reader.read(new float[2], 2));
      assertEquals(
          List.of(Optional.of(" a "), Optional.empty()),
          reader.nextKept().stream().map(KeptCell::text).toList());
    }
    Path shifted = Tables.write(folder, "id,y,x~1,1.5~2,2.5");
    assertRefuses(
        "its rows end before x",
        () ->
            TableReader.open(shifted, schema, SchemaAnnotations.NONE, "", Optional.empty())
                .close());
  }
}
