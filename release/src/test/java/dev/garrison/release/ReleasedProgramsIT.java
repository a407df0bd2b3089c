package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gate's share of the releases' pages; see {@link PagesAsWrittenIT}. */
@Tag("process")
@Tag("extras")
class ReleasedProgramsIT {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"0.2.0, docs/predicting.md", "0.3.0, docs/privacy.md", "0.3.0, docs/site-data.md"})
  void aShortPageWorksAsWritten(String version, String page) throws Exception {
    new ReleasedManual(Release.of(version)).run(page, folder);
  }

  @Test
  void everyAcceptedDifferenceNamesACaseOfItsReleaseAndAReason() throws IOException {
    for (List<String> fields : ReleasedManual.acceptedDifferences()) {
      String[] parts = fields.get(1).split("::| \\$ ", 2);
      boolean isTest = parts[0].endsWith(".py");
      Path file =
          Release.of(fields.get(0)).home().resolve((isTest ? "python/tests/" : "") + parts[0]);
      String start = isTest ? "def " + parts[1].replaceFirst("\\[.*", "") + "(" : "$ " + parts[1];
      assertTrue(Files.readString(file).contains(start), fields.get(1));
      assertTrue(fields.get(2).matches("(corrected|private): .+"), fields.get(2));
    }
  }
}
