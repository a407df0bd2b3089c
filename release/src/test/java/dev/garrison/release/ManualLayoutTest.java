package dev.garrison.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the manual short, and the links into it working. */
class ManualLayoutTest {
  private static final Path README = Desk.ROOT.resolve("README.md");
  private static final String INDEX = "docs/README.md";

  private static final int MAX_README_WORDS = 900;
  private static final int MAX_GUIDE_WORDS = 1000;

  @Test
  void theReadmeIsShort() throws IOException {
    int words = words("README.md");
    assertTrue(words <= MAX_README_WORDS, "it has " + words + " words");
  }

  static List<String> guides() throws IOException {
    List<String> guideCells = Desk.all("(?m)^\\|[^|]*\\|([^|]*)\\|", Desk.read(INDEX));
    return Desk.all("]\\(([^)]+)\\)", String.join(" ", guideCells));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("guides")
  void aGuideIsShort(String guide) throws IOException {
    int words = words("docs/" + guide);
    assertTrue(words <= MAX_GUIDE_WORDS, "it has " + words + " words; move some to docs/reference");
  }

  @Test
  void theIndexLeadsToEveryPage() throws IOException {
    String index = Desk.read(INDEX);
    List<String> missing =
        Desk.pages().stream()
            .filter(page -> page.startsWith("docs/") && !page.equals(INDEX))
            .filter(page -> !index.contains("(" + page.substring("docs/".length()) + ")"))
            .toList();
    assertEquals(List.of(), missing);
  }

  @Test
  @Tag("extras")
  void theLinksThatTheLatestReleasePrintsResolve() throws IOException {
    assertEquals(List.of(), unresolved(linksOfPrograms(Release.latest().home())));
  }

  @Test
  void everyPageThatAProgramNamesResolves() throws IOException {
    assertEquals(List.of(), unresolved(linksOfPrograms(Desk.ROOT)));
  }

  private static List<String> linksOfPrograms(Path tree) throws IOException {
    List<Path> sources = new ArrayList<>();
    MoreFiles.listFiles(tree).forEach(module -> sources.add(module.resolve("src/main")));
    Stream.of("python/src", "bin", "examples").map(tree::resolve).forEach(sources::add);
    Set<String> links = new TreeSet<>();
    for (Path source : sources) {
      for (Path file : MoreFiles.fileTraverser().depthFirstPreOrder(source)) {
        if (Files.isRegularFile(file)) {
          String text = Files.readString(file, ISO_8859_1);
          links.addAll(Desk.all("\\b(docs/[\\w/-]+\\.md(?:#[\\w-]+)?)", text));
        }
      }
    }
    assertTrue(links.contains("docs/sweeps.md"), links::toString);
    return List.copyOf(links);
  }

  private static List<String> unresolved(List<String> links) throws IOException {
    List<String> unresolved = new ArrayList<>();
    for (String link : links) {
      if (!Links.resolves(README, link)) {
        unresolved.add(link);
      }
    }
    return unresolved;
  }

  private static int words(String page) throws IOException {
    Splitter splitter = Splitter.on(CharMatcher.whitespace()).omitEmptyStrings();
    return splitter.splitToList(Desk.read(page)).size();
  }
}
