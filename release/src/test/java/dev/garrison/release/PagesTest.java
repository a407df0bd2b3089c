package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.shortform.ShortForm;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the manual's links and training commands without training; see {@link PagesAsWrittenIT}.
 */
class PagesTest {
  /** Options that read what an earlier command of the page has written. */
  private static final Pattern NEEDS_FILES = Pattern.compile("--(from |init-from |server @)");

  /** Without a final ampersand, after which the shell could end before the words are printed. */
  private static final String TRAINING = "(?m)^\\$ garrison train (.*?)(?: [>&].*)?$";

  @TempDir private Path folder;

  static List<String> pages() throws IOException {
    List<String> pages = new ArrayList<>(Desk.pages());
    pages.addAll(
        List.of(
            "CHANGELOG.md",
            "CONTRIBUTING.md",
            "release/README.md",
            "examples/keras/README.md",
            "examples/published/README.md"));
    return pages;
  }

  static List<String> trainingArguments() throws IOException {
    List<String> arguments = new ArrayList<>();
    for (String page : pages()) {
      arguments.addAll(Desk.all(TRAINING, Desk.read(page)));
    }
    return arguments;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("pages")
  void linksLeadToFilesAndHeadings(String page) throws IOException {
    assertEquals(List.of(), Links.broken(Desk.ROOT.resolve(page)), page);
  }

  @Test
  void aProgramThatEmbedsGarrisonGetsTheOptionsThatSilenceTheJvm() throws IOException {
    List<String> commands = Desk.all("(?m)^\\$ java (.*)", Desk.read("docs/embedding.md"));
    List<String> needed = Desk.all("(?m)^(--.*)", Desk.read("bin/jvm/system.options"));
    assertEquals(List.of(2, 3), List.of(commands.size(), needed.size()));
    for (String command : commands) {
      assertEquals(List.of(), needed.stream().filter(flag -> !command.contains(flag)).toList());
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("trainingArguments")
  void trainingCommandsAreAccepted(String arguments) throws Exception {
    parse(arguments);
  }

  @Test
  @Tag("extras")
  void theTrainingCommandsOfTheLatestReleaseAreAccepted() throws IOException {
    Set<String> commands = trainingArgumentsIn(Release.latest().home());
    // Leave out those that another case parses
    commands.removeAll(trainingArgumentsIn(Desk.ROOT));
    for (String arguments : commands) {
      assertDoesNotThrow(() -> parse(arguments), arguments);
    }
  }

  private static Set<String> trainingArgumentsIn(Path tree) throws IOException {
    Set<String> arguments = new LinkedHashSet<>();
    for (String page : Desk.pages(tree)) {
      arguments.addAll(Desk.all(TRAINING, Files.readString(tree.resolve(page))));
    }
    return arguments;
  }

  @ParameterizedTest
  @CsvSource({
    "plugins, plugin, my-src/org/example/ClippedMean.java",
    "rows, plugin, my-src/org/example/ShrunkMean.java",
    "graphs, plugin, my-src/org/example/Echoes.java",
    "graphs, plugin, my-src/org/example/DilatedNet.java",
    "embedding, application, src/main/java/org/example/App.java"
  })
  void aGuideShowsItsExampleAsItIs(String page, String project, String file) throws IOException {
    assertEquals(
        Desk.read("examples/" + project + "/" + file),
        PageCommands.read(Desk.ROOT.resolve("docs/" + page + ".md")).sources().get(file));
  }

  @Test
  void aMissingFileOrHeadingIsFound() throws IOException {
    Path page =
        Files.writeString(
            folder.resolve("page.md"),
            """
            ## A run's `metrics.csv`
            ```sh
            # comment
            ```
            <a id="moved"></a>[a](#a-runs-metricscsv) [a](#moved) [b](page.md#comment) [c](gone.md) <img src="gone.png">
            """);
    assertEquals(List.of("page.md#comment", "gone.md", "gone.png"), Links.broken(page));
  }

  @Test
  void aWrongCommandIsFound() {
    assertThrows(UserException.class, () -> parse("--aggregator median --nb-workers 3 --f 4"));
    assertThrows(UserException.class, () -> parse("--from runs/first --no-such-option"));
  }

  private void parse(String arguments) throws IOException, InterruptedException {
    // The shell resolves quotes and variables, as it does for a reader
    String[] words =
        new Desk(folder).run(0, "printf '%s\\n' " + arguments).out().lines().toArray(String[]::new);
    if (!arguments.startsWith("-") && ShortForm.parse(words).isPresent()) {
      return;
    }
    if (NEEDS_FILES.matcher(arguments).find()) {
      Request.arguments(words);
    } else {
      Request.parse(words);
    }
  }
}
