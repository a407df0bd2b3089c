package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.garrison.data.notes.NoteGroup;
import dev.garrison.data.tables.reading.Dates;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.TableInputs;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No single cell or byte changes how a column, or the whole table, is read. */
class OneReadingOfCellsTest {
  @TempDir private Path folder;

  private Path table(String names, IntFunction<String> cells, String encoding) throws IOException {
    StringBuilder text = new StringBuilder(names + "\n");
    for (int row = 0; row < 30; row++) {
      text.append(cells.apply(row)).append(row % 2 == 0 ? ",no\n" : ",yes\n");
    }
    return Files.writeString(folder.resolve("table.csv"), text, Charset.forName(encoding));
  }

  @ParameterizedTest
  @CsvSource({"1%d.01.2025, 31.02.2025, date", "$%d, free, number", "%d%%, most, number"})
  void aStrayCellIsRefusedByItsLineWithBothRemedies(String usual, String stray, String kind)
      throws IOException {
    Path file = table("x,y", row -> row == 7 ? stray : usual.formatted(row % 10), "UTF-8");
    Tables.assertRefuses(
        "line 9: column x: expected a %s, got \"%s\"; correct it, or say category:x"
            .formatted(kind, stray),
        () -> Tables.read(file, ""));
    TableInputs inputs = (TableInputs) Tables.read(file, "category:x").schema().inputs();
    assertInstanceOf(Column.Categorical.class, inputs.columns().get(0));
  }

  @Test
  void aZeroByteIsRefusedByItsLine() throws IOException {
    Path file = table("x,y", row -> row == 7 ? "a\0b" : "ab", "UTF-8");
    Tables.assertRefuses("(line 9, column 2): it has a zero byte", () -> Tables.read(file, ""));
  }

  @Test
  void aLabelInAnotherEncodingIsRefusedForThatCause() throws IOException {
    Path file = table("x,jakość", row -> "" + row * row, "windows-1250");
    Tables.assertRefuses("not text in UTF-8 (line 1,", () -> Tables.read(file, "label:jakość"));
    assertEquals("jakość", Tables.read(file, "encoding:cp1250").schema().label().name());
  }

  @Test
  void amountsAreNotSaidToBeHundredths() throws IOException {
    Path file = table("share,price,y", row -> row % 7 + "%," + row % 11 + " EUR", "UTF-8");
    assertEquals(
        2,
        TableFindings.of(Tables.read(file, "").split().train())
            .orElseThrow()
            .notes()
            .groups()
            .stream()
            .map(NoteGroup::text)
            .filter(line -> line.contains("are read as") && !line.contains("likewise"))
            .count());
  }

  @Test
  void aTotalWithoutALabelIsNotSaidToBeAnExample() {
    Path file = Tables.write(folder, "w,x,y~a,1,no~b,2,yes~a,4,no~b,5,yes~Total,12,");
    Tables.assertSays(
        "line 6 begins with \"Total\"; if it holds totals",
        Tables.read(file, "missing:mean").notes());
  }

  @ParameterizedTest
  @CsvSource({"2025年8月1日, 0", "2025년 8월 1일, 0", "2025年08月01日 12:00, 0.5", "2025年8月1日6:00, 0.25"})
  void eastAsianDatesAreDates(String cell, double time) {
    assertEquals(LocalDate.of(2025, 8, 1).toEpochDay() + time, Dates.read(cell).any());
  }
}
