package dev.garrison.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.io.MoreFiles;
import dev.garrison.testing.Release;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Holds this build to the manual of the latest release, so that no commit can rename a thing
 * together with its page. {@link PagesTest} parses that manual's training commands, and {@link
 * PagesAsWrittenIT} runs those that have changed.
 */
@Tag("extras")
class ReleasedManualTest {
  @TempDir private Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = ';',
      value = {
        "options; (?<![\\w-])(--[A-Za-z][\\w-]*)",
        "commands; (?m)^## (garrison .*)$",
        "plugins; (?m)^### ([a-z][\\w-]*)$",
        "arguments; (?m)^- `([a-z][\\w-]*) \\("
      })
  void whatIsGoneHasAnUpgradeStep(String kind, String pattern) throws IOException {
    Set<String> gone = new TreeSet<>(Desk.all(pattern, generatedPages(Release.latest().home())));
    assertFalse(gone.isEmpty(), "found no " + kind);
    Desk.all(pattern, generatedPages(Desk.ROOT)).forEach(gone::remove);
    String steps = Desk.all("(?s)\n## 0(.*?)\n## ", Desk.read("CHANGELOG.md")).get(0);
    gone.removeIf(name -> steps.contains("`" + name));
    assertEquals(Set.of(), gone, "keep these " + kind + ", or give the changelog their steps");
  }

  private static String generatedPages(Path tree) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String page : List.of("options", "catalogue", "rules", "attacks")) {
      text.append(Files.readString(tree.resolve("docs/" + page + ".md")));
    }
    return text.toString();
  }

  @Test
  void theJavaExamplesCompile() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path file :
        MoreFiles.fileTraverser().breadthFirst(Release.latest().home().resolve("examples"))) {
      if (file.toString().endsWith(".java")) {
        sources.add(file);
      }
    }
    assertCompiles(sources);
  }

  @Test
  void theJavaFilesOfThePagesCompile() throws IOException {
    Path release = Release.latest().home();
    List<Path> sources = new ArrayList<>();
    for (String page : Desk.pages(release)) {
      for (Map.Entry<String, String> source :
          PageCommands.read(release.resolve(page)).sources().entrySet()) {
        Path file = folder.resolve(source.getKey());
        MoreFiles.createParentDirectories(file);
        sources.add(Files.writeString(file, source.getValue()));
      }
    }
    assertCompiles(sources);
  }

  private void assertCompiles(List<Path> sources) {
    assertFalse(sources.isEmpty());
    List<String> words = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8"));
    words.addAll(List.of("-d", folder.toString()));
    sources.forEach(source -> words.add(source.toString()));
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler().run(null, null, errors, words.toArray(String[]::new));
    assertEquals(0, status, errors.toString(UTF_8));
  }
}
