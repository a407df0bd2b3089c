package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandCoverageTest {
  private static final String PAGE =
      """
      `src/Rule.java`:

      ```java
      class Rule {}
      ```

      ```console
      $ javac src/*.java
      $ garrison train a.csv --model resnet50 --attack random,std:10 --lr 0.1 --report-dir first
      result: step=20 top1-X-acc=0.97
      $ cp examples/{grid,other}.json .
      $ garrison sweep grid.json --trainer gossip,graph:ring --attack-args factor:3 -e 20
      $ for s in a b; do garrison site report --home $s; done
      ```
      """;

  private final CommandCoverage coverage = new CommandCoverage();
  @TempDir private Path tree;

  @BeforeEach
  void addALaterPage() throws IOException {
    Files.writeString(Files.createDirectory(tree.resolve("examples")).resolve("grid.json"), "{}");
    assertEquals(3, uncovered(PAGE).size());
  }

  @ParameterizedTest
  @CsvSource({
    "std:10, std:2.5",
    "0.1, 1e-3",
    "a.csv, b.csv",
    "first, second",
    "0.97, 0.5",
    "-e 20, -e 20 > log 2>&1 & done",
    "--lr 0.1, ''"
  })
  void otherNumbersOtherFileNamesAndFewerOptionsAreCovered(String text, String replacement)
      throws IOException {
    assertEquals(List.of(), uncovered(PAGE.replace(text, replacement)));
  }

  @ParameterizedTest
  @CsvSource({
    "garrison train, garrison advise",
    "site report, site log",
    "--lr, --learning-rate",
    "--lr 0.1, --lr=0.1 --trainer gossip",
    "-e 20, -b 20",
    "random, reverse",
    "resnet50, resnet18",
    "std:, mean:",
    "graph:ring, graph:star",
    "factor:, scale:",
    "step=, round="
  })
  void anotherProgramOptionPluginKeyOrShownWordIsUncoveredOnce(String text, String replacement)
      throws IOException {
    String page = PAGE.replace(text, replacement);
    assertEquals(1, uncovered(page).size());
    assertEquals(List.of(), uncovered(page));
  }

  @Test
  void anotherJavaFileUncoversTheProgramAfterTheCompiler() throws IOException {
    assertEquals(List.of("garrison train"), uncovered(PAGE.replace("class Rule", "enum Rule")));
  }

  @Test
  void anotherExampleUncoversTheProgramAfterTheCopy() throws IOException {
    Files.writeString(tree.resolve("examples/grid.json"), "{\"seeds\": 2}");
    assertEquals(List.of("garrison sweep"), uncovered(PAGE));
  }

  @Test
  void aCommandThatIsExemptFromRunningCoversNothing() throws IOException {
    String block = "```console\n$ garrison watch runs\n```\n";
    assertEquals(List.of(), uncovered("<!-- needs a browser -->\n" + block));
    assertEquals(List.of("garrison watch"), uncovered(block));
  }

  /** Adds a page, and returns the first two words of its uncovered commands. */
  private List<String> uncovered(String page) throws IOException {
    PageCommands commands = PageCommands.read(Files.writeString(tree.resolve("page.md"), page));
    return coverage.add(commands, tree).stream()
        .map(command -> command.line().replaceFirst("(\\S+ \\S+).*", "$1"))
        .toList();
  }
}
