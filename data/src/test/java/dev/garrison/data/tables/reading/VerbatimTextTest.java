package dev.garrison.data.tables.reading;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerbatimTextTest {
  @TempDir Path folder;

  @Test
  void randomCellsComeBackAsTheyWereWritten() throws IOException {
    Random random = new Random(1);
    for (String separator : List.of(",", "\t")) {
      StringBuilder text = new StringBuilder("sep=" + separator + "\n");
      List<String> expected = new ArrayList<>();
      for (int k = 0; k < 30_000; k++) {
        String cell =
            random
                .ints(random.nextInt(5), 0, 11)
                .mapToObj(at -> "ab  \u00a0\u2003\t,\"\r\n".substring(at, at + 1))
                .collect(Collectors.joining());
        expected.add(cell);
        boolean quoted =
            CharMatcher.anyOf(separator + "\r\n").matchesAnyOf(cell)
                || cell.strip().startsWith("\"");
        String blank = " ".repeat(random.nextInt(2));
        text.append(
            k % 3 > 0 ? separator : List.of("\n", "\r\n", "\r", "\n\n").get(random.nextInt(4)));
        text.append(quoted ? blank + '"' + cell.replace("\"", "\"\"") + '"' + blank : cell);
      }
      Path file = Files.writeString(folder.resolve("cells.csv"), text);
      List<String> found = new ArrayList<>();
      try (Records rows = Records.open(file, TableFormat.AUTO, List.of(), new Notes(file))) {
        for (Row row = rows.next(); row != null; row = rows.next()) {
          for (int k = 0; k < row.width(); k++) {
            found.add(
                row.cells() instanceof VerbatimText.Cells cells ? cells.verbatim(k) : row.cell(k));
          }
        }
      }
      assertArrayEquals(expected.toArray(), found.toArray());
    }
  }
}
