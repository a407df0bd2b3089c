package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Splitter;
import com.google.common.primitives.Floats;
import dev.garrison.core.UserException;
import dev.garrison.data.output.OutputColumn;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.schema.TableLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small tables, in which a tilde ends a line. */
class TableSpellingsTest {
  @TempDir Path folder;

  private CsvTable unscaled(String text, String arguments) {
    Path file = Tables.write(folder, text);
    return Tables.read(
        file, "scale:false,test-file:" + file + (arguments == null ? "" : "," + arguments));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          x;y~1.234,5;a~2.000;b                 | | 1234.5 2000
          x;z;y~1.234;0,5;a~2;1;b               | | 1234 0.5 2 1
          x;y~1,234;a~2;b                       | | 1.234 2
          x;y~1,234;a~2;b                       | decimal:point | 1234 2
          x;y~1 234,5 €;a~-3 €;b                | | 1234.5 -3
          x;y~CHF 1'234.50;a~1,23,456;b         | | 1234.5 123456
          x;y~($5.25);a~-$1;b~$(2);a~3-;a~−4;b  | | -5.25 -1 -2 -3 -4
          x;y~12,5 %;a~1,5E+03;b~１２;a         | | 0.125 1500 12
          x,y~1970-01-03,a~1970/2/1 12:00,b     | | 2 31.5
          x,y~1970-01-02T06:00:00+06:00,a~1970-01-01T18:00Z,b | | 1 0.75
          x;y~3 Jan 1970;a~February 1st, 1970;b~02-Jan-70;a | | 2 31 1
          x,y~01/02/1970,a~13/01/1970,b         | | 31 12
          x,y~1/2/70 12:00 AM,a~1/13/70 6:00 PM,b | | 1 12.75
          x,y~01.02.1970,a~02.01.1970,b         | date-order:day-first | 31 1
          x,y~19700103,a~19700201,b             | date:x | 2 31
          x,y~1.2.10,a~1.3.10,b                 | label:y | 1 0 0 1
          x,y~1,a~-,b~#DIV/0!,a~n.a.,b~3,a      | missing:mean | 1 2 2 2 3
          x,y~1,a~-999.0,b~lost,a~3,b           | missing:drop,missing-values:(-999,lost) | 1 3
          x,y~red,a~NA,b~None,b                 | label:y,missing:mean | 1 0 0 0 0 1
          x,y~EU,a~NA,b                         | label:y,missing:drop | 1 0 0 1
          x,y~red,a~NA,b                        | label:y,missing:drop,missing-values:() | 1 0 0 1
          x,y~TRUE,a~false,b~True,b             | label:y | 1 0 0 1 1 0
          x,y~1,a~01,b~1.0,b                    | category:x | 1 0 0 1 1 0
          ,x,y~7,5,a~2,6,b                      | | 5 6
          ,x,y~7,5,a~2,6,b                      | number:0 | 7 5 2 6
          ,Unnamed: 0,x,y~0,4,5,a~1,9,6,b       | | 5 6
          "",x,y~Ann,5,a~Bo,6,b                 | | 5 6
          "x" "y"~"1" 5 "a"~"3" 6 "b"           | | 5 6
          x\ty~1\t5\ta~2\t6\tb                  | label:y | 5 6
          ID,x,y~1,5,a~2,8,b~3,6,a              | | 5 8 6
          p,"q,r",x,s,y~1,2,5,3,a~1,2,6,3,b     | drop:(p,q,r,3) | 5 6
          p,q,x,y~1,2,5,a~1,2,6,b               | drop:p+Q | 5 6
          x,x,y~1,2,a~3,4,b                     | | 1 2 3 4
          x,e,y~5,,a~6,,b                       | missing:drop | 5 6
          x,y~5,a,~6,b,                         | | 5 6
          x,y,~5,a~6,b                          | | 5 6
          x,y~5,a~x,y~6,b                       | | 5 6
          2023,2024,y~1,2,a~3,4,b               | label:y | 1 2 3 4
          Sales, 2024~x;y~1,5;a~2,5;b~3,5;a     | | 1.5 2.5 3.5
          x,y~5,a;b~6,c;d~8,a;b                 | | 5 6 8
          "An "odd" title~x,y~5,a~6,b           | skip-lines:1 | 5 6
          `# made by hand~5,a~6,b`              | | 5 6
          ?,red,a~6,red,b                       | missing:mean | 6 1 6 1
          5   1 a~ 6 2  b                       | | 5 1 6 2
          """)
  @Tag("gate")
  void cellsBecomeTheseInputs(String text, String arguments, String inputs) {
    float[] expected =
        Floats.toArray(Splitter.on(' ').splitToStream(inputs).map(Float::valueOf).toList());
    Split split = unscaled(text, arguments).split();
    assertArrayEquals(expected, Tables.inputs(split.train()));
    assertArrayEquals(expected, Tables.inputs(split.test()), "under the schema");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x,y~01/02/2024,a~03/04/2024,b | date:x | line 2: column x: "01/02/2024" may begin with the day or with the month; say date-order:
          x,y~2024-01-01,a~2024-01-02,b~2023-02-29,a | date:x | line 4: column x: expected a date
          x;y~1.5;a~2,5;b~1.234;a       | | line 4: column x: "1.234" can be read in two ways
          x;y~1.5;a~2;b                 | decimal:comma | does not go with decimal:comma
          x,y~$1,a~€2,b                 | number:x | line 3: column x: "€2" has another unit
          x;y~1;a~2;b~12,34,5;a         | | expected a number
          x,y~1,a~2,b~inf,a             | | expected a number
          x,y~1,5,a~2,5,b               | label:y | expected 2 cells
          x,y~1e39,a~-1e39,b            | | too large
          x,y~kg,~1,a~2,b               | label:y | if this line holds units
          x,y~1,a~2,b                   | drop:y | column y is the label
          x,y~1,a~2,b                   | drop:x | no column is left
          x,y~1,a~2,b                   | drop:x,number:x | both drop and number
          size,y~1,a~2,b                | drop:szie | did you mean "size"?
          x,y~1,a~2,b                   | label:from-schema | argument label is missing
          x,y~1,a~2,b                   | encoding:klingon | expected an encoding
          x,y~1,a~2,b                   | skip-lines:9 | at most 2 lines
          x,y~1,"a~2,b                  | | check the quotes from line 2 on
          x,z,y~1,,a~,2,b               | missing:drop | 2 of 2 rows are dropped
          """)
  void whatIsAmbiguousOrWrongIsRefused(String text, String arguments, String message) {
    Tables.assertRefuses(message, () -> unscaled(text, arguments));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x       | %d kg | cells like "0 kg" are read as numbers
          index   | %d7   | looks like an identifier
          zip     | 01%d7 | say category:zip
          born    | 31.01.%02d | a year from 1969 to 2068
          case_id | %d7   | looks like an identifier
          """)
  void doubtfulColumnsAreNamed(String name, String cell, String warning) {
    String rows =
        IntStream.range(0, 30)
            .mapToObj(k -> cell.formatted(k) + "," + k % 2)
            .collect(Collectors.joining("~"));
    Tables.assertSays(warning, unscaled(name + ",y~" + rows, "label:y").notes());
  }

  @Test
  void totalsAndStrayPercentSignsAreNamed() {
    List<String> notes = unscaled("who,x,y~a,5%,0.5~b,6,1~Total,11,1.5", null).notes();
    Tables.assertSays("line 4 begins with \"Total\"", notes);
    Tables.assertSays("only some cells have a percent sign", notes);
  }

  @Test
  void aZeroByteNeedsANamedEncodingOrTheLiteralReading() {
    String text = "colour,label~red\0,1~red,0";
    Tables.assertRefuses("encoding:NAME", () -> unscaled(text, null));
    assertEquals(1, unscaled(text, "encoding:utf-8").schema().shape().features());
    assertEquals(2, unscaled(text, "reading:literal").schema().shape().features());
  }

  @Test
  @Tag("gate")
  void tooManyClassesAreRefused() {
    String rows =
        IntStream.rangeClosed(0, TableLimits.CLASSES)
            .mapToObj(k -> "~1,c" + k)
            .collect(Collectors.joining());
    Tables.assertRefuses(
        "more classes than the limit of 100000", () -> unscaled("x,y" + rows, "reading:literal"));
  }

  @ParameterizedTest
  @CsvSource({"2.82879384806159008E17, 2.82879384806159E17", "1.9999999999999998E23, 2e23"})
  void aCategoryThatJdk17SpeltIsStillKnown(String stored, double value) throws IOException {
    CsvTable trained = unscaled("x,y~" + stored + ",a~5,b", "category:x");
    List<TypedFiles.Stored> columns =
        List.of(new TypedFiles.Stored("x", OutputColumn.Type.DOUBLE, _ -> value));
    Path typed = TypedFiles.parquet(folder.resolve("new.parquet"), 1, columns, _ -> {});
    Path text = Files.writeString(folder.resolve("new.csv"), "x\n" + stored + "\n");

    List<Float> known = TypedFiles.encode(trained, text).inputs();
    assertEquals(1, Collections.frequency(known, 1f));
    assertEquals(known, TypedFiles.encode(trained, typed).inputs());
  }

  @Test
  @Tag("long") // It takes a million cells
  void tooManyInputsAreRefused() {
    int columns = TableLimits.INPUTS / TableLimits.CATEGORIES + 1;
    String rows =
        IntStream.range(0, TableLimits.CATEGORIES)
            .mapToObj(k -> (Character.toString('一' + k) + ",").repeat(columns) + k % 2)
            .collect(Collectors.joining("~"));
    Tables.assertRefuses(
        "1001000 inputs, more than the limit", () -> unscaled(rows, "reading:literal"));
  }

  @Test
  @Tag("gate")
  void limitsAreRefused() {
    Tables.assertRefuses(
        "limit of 100000 columns",
        () -> unscaled("1,".repeat(TableLimits.COLUMNS), "separator:comma"));
    Tables.assertRefuses(
        "line 2: the row is longer",
        () -> unscaled("x,y~1,\"" + "a~".repeat(TableLimits.ROW_LENGTH), "reading:literal"));
    UserException many =
        assertThrows(UserException.class, () -> unscaled("x,e,y" + "~1,,a".repeat(3000), null));
    Tables.assertSays("line 2: column e: is empty", List.of(many.getMessage()));
    Tables.assertSays("2999 more rows", List.of(many.getMessage()));
    assertEquals(TableLimits.NAMED_MISTAKES, many.getSuppressed().length);
  }
}
