package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Joiner;
import com.google.common.io.MoreFiles;
import dev.garrison.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Holds release/api.txt to the sources. */
class SupportedApiTest {
  private static List<String> listed() throws IOException {
    return Files.readAllLines(Path.of("api.txt")).stream()
        .filter(line -> line.startsWith("dev."))
        .toList();
  }

  @Test
  void theListHasOnlyPublicTypesThatAreNotInternal() throws IOException {
    Set<String> types = PublicTypes.under(Path.of(".."));
    List<String> listed = listed();
    assertEquals(
        List.of(),
        listed.stream().filter(name -> !types.contains(name)).toList(),
        "in release/api.txt, but not public, or marked @Internal");
    assertEquals(listed.stream().distinct().toList(), listed, "a type is listed twice");
  }

  @Test
  void onlySupportedTypesHaveInternalMembers() throws IOException {
    List<String> marked = new ArrayList<>();
    for (String module : Modules.of(Desk.ROOT)) {
      Path sources = Desk.ROOT.resolve(module).resolve("src/main/java");
      for (Path file : MoreFiles.fileTraverser().depthFirstPreOrder(sources)) {
        if (Files.isRegularFile(file) && Files.readString(file).contains("@Internal")) {
          marked.add(Joiner.on('.').join(sources.relativize(file)).replaceFirst("\\.java$", ""));
        }
      }
    }
    assertTrue(marked.contains("dev.garrison.runner.training.Training"), marked::toString);
    marked.removeAll(listed());
    assertEquals(List.of(), marked, "not in release/api.txt, so the mark says nothing");
  }

  @Test
  void nestedTypesCountIfOtherPackagesSeeThemAndTheyAreNotInternal() {
    String source =
        """
        public final class A {
          private static class B {
            public enum C {}
          }
          @Internal
          public static class F {
            public enum G {}
          }
          @Internal
          public void method() {}

          public sealed interface D {
            record E() implements D {}
          }
        }
        """;
    assertEquals(List.of("p.A", "p.A$D", "p.A$D$E"), PublicTypes.in("p", source));
  }
}
