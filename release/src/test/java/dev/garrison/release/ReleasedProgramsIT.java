package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate's share of the latest release's pages; see {@link PagesAsWrittenIT}. */
@Tag("process")
@Tag("extras")
class ReleasedProgramsIT {
  /** Finds commands by their words, since a release may rename its pages. */
  private static final List<Pattern> KINDS =
      Stream.of("--plugins ", "garrison predict ", "garrison privacy ", "--privacy \\S*epsilon")
          .map(Pattern::compile)
          .toList();

  @TempDir private Path folder;

  @Test
  void theFirstCommandOfEachKindWorks() throws Exception {
    ReleasedManual manual = new ReleasedManual(Iterables.getLast(Release.all()));
    List<Pattern> missingKinds = new ArrayList<>(KINDS);
    for (String name : Desk.pages(manual.release().home())) {
      PageCommands page = manual.page(name);
      List<ConsoleCommand> wanted = new ArrayList<>();
      for (ConsoleCommand command : page.commands()) {
        if (missingKinds.removeIf(kind -> kind.matcher(command.line()).find())) {
          wanted.add(command);
        }
      }
      List<ConsoleCommand> selected =
          CommandSelection.select(page.commands(), wanted::contains, command -> true);
      if (!selected.isEmpty()) {
        Path work = Files.createTempDirectory(folder, "page");
        manual.run(name, new PageCommands(page.sources(), selected), work, shell -> {});
      }
    }
    assertEquals(List.of(), missingKinds, "the latest release's manual has no such command");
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
      assertTrue(fields.get(2).matches("(added|corrected|private): .+"), fields.get(2));
    }
  }
}
