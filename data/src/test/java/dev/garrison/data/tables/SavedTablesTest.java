package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import dev.garrison.experiments.datasets.CsvTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files as programs and people save them, against their clean twins. */
class SavedTablesTest {
  @TempDir Path folder;

  private Path file(String name) throws IOException {
    return Files.write(
        folder.resolve(name), Resources.toByteArray(Resources.getResource("tables/" + name)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          thousands-point.csv      | decimal:comma  | table |
          thousands-comma.csv      |                | table | line 2: column income: "1,526" is read as 1526
          currency.csv             |                | table | cells like "$1526" are read as numbers
          decimal-comma-tabs.tsv   |                | table |
          windows-1252.csv         | encoding:cp1252 | table |
          windows-1252.csv         | encoding:latin-1 | table |
          utf-16.tsv               |                | table |
          empty-last-column.csv    |                | table | column 4 is empty
          empty-last-rows.csv      |                | table | skipped 2 rows
          blank-line.csv           |                | table | skipped 1 row
          first-line-empty.csv     |                | table |
          sep-line.csv             |                | table |
          title-row.csv            |                | table | begins in line 3
          title-row.csv            | label:outcome  | table | begins in line 3
          id-column.csv            | drop:customer  | table |
          label-twice.csv          | label:outcome,drop:4 | table |
          null-most.csv            | missing:mean   | null-most | 180 in income ("NULL")
          null-few.csv             | missing:mean   | null-few | 10 in age
          label-1.0.csv            |                | label-1.0 | reads 0.0 as 0, 1.0 as 1
          label-na.csv             | missing:drop   | label-na | 60 of 300 rows are dropped
          pandas-index.csv         |                | pandas-index | column 0 is a row index
          pandas-default-names.csv |                | pandas-default-names | taken for the columns' names
          id-column-1300.csv       | drop:id        | id-column-1300 |
          codes.csv                | split:random | codes | mixes numbers with codes
          """)
  @Tag("gate")
  void givesTheExamplesOfItsTwin(String name, String arguments, String twin, String note)
      throws IOException {
    CsvTable table = Tables.read(file(name), arguments);
    CsvTable clean =
        Tables.read(
            file(twin + ".clean.csv"),
            arguments != null && arguments.matches("missing.*|.*split:.*") ? arguments : "");
    assertEquals(Tables.fingerprint(clean), Tables.fingerprint(table));
    if (twin.equals("table")) {
      assertEquals(clean.schema().digest(), table.schema().digest());
    }
    // The label of these tables follows from the income
    Tables.assertSays(
        note, table.notes().stream().filter(text -> !text.contains("income alone")).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          thousands-point.csv | | 300 | 2 | line 2: column income: "1.526" is read as 1.526; if it means 1526, say decimal:comma
          label-case.csv      | | 300 | 2 | category:outcome keeps upper and lower case apart
          label-case.csv | category:outcome | 300 | 4 | "No" and "no", "Yes" and "yes" are different classes
          words-only.csv      | | 300 | 2 | say header:false
          id-column.csv       | | 300 | 2 | column customer looks like the key of a person or device, and is left out
          drop-most.csv | label:outcome,missing:drop | 20 | 2 | 280 of 300 rows are dropped for missing cells: 280 in remark
          """)
  void isReadWithAWarning(String name, String arguments, int rows, int classes, String warning)
      throws IOException {
    CsvTable table = Tables.read(file(name), arguments);
    assertEquals(rows, table.split().train().size() + table.split().test().size());
    assertEquals(classes, table.schema().shape().classes());
    Tables.assertSays(warning, table.notes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          windows-1252.csv   | or say encoding:NAME (in garrison predict, --table encoding:NAME)
          label-na.csv       | the label "NA" stands for a missing value
          label-twice.csv    | the name "outcome" occurs twice
          null-most.csv      | line 2: column income: "NULL" stands for a missing value
          """)
  void isRefusedWithARemedy(String name, String message) throws IOException {
    Path file = file(name);
    Tables.assertRefuses(message, () -> Tables.read(file, "label:outcome"));
  }

  /** A stored run resumes only on the fingerprint that it has. */
  @Test
  void cleanTablesAndTheLiteralReadingKeepTheirReleasedFingerprints() throws IOException {
    for (String line : Iterables.skip(Files.readAllLines(file("fingerprints.txt")), 1)) {
      List<String> words = Splitter.on(' ').splitToList(line);
      String name = words.get(0);
      for (String reading :
          name.contains(".clean.") ? List.of("literal", "auto") : List.of("literal")) {
        CsvTable table =
            Tables.read(
                file(name),
                "label:%s,missing:%s,isolated:true,findings:ignore,reading:%s"
                    .formatted(
                        name.matches("(pandas-default|words).*") ? "last" : "outcome",
                        words.get(1),
                        reading));
        String hash =
            Hashing.murmur3_128()
                .hashUnencodedChars(Tables.fingerprint(table).toJson().toString())
                .toString();
        assertEquals(words.get(2), hash.substring(0, 12), line + " " + reading);
      }
    }
  }
}
