package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Users get only those test classes that the pom includes in the kit. */
class TestKitTest {
  private static final Path CLASSES = Path.of("target/test-classes");
  private static final Pattern INCLUDE = Pattern.compile("<include>(.*\\.class)</include>");
  private static final Pattern CLASS_NAME = Pattern.compile("dev/garrison/[\\w/$]+");

  @Test
  void theKitIncludesEveryTestClassThatItUses() throws IOException {
    String glob =
        INCLUDE
            .matcher(Files.readString(Path.of("pom.xml")))
            .results()
            .map(include -> include.group(1))
            .collect(Collectors.joining(",", "glob:{", "}"));
    PathMatcher included = FileSystems.getDefault().getPathMatcher(glob);
    List<Path> kit =
        MoreFiles.listFiles(CLASSES.resolve("dev/garrison/aggregators")).stream()
            .filter(included::matches)
            .toList();
    assertFalse(kit.isEmpty());
    for (Path file : kit) {
      Matcher names = CLASS_NAME.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
      while (names.find()) {
        Path used = CLASSES.resolve(names.group() + ".class");
        assertTrue(included.matches(used) || Files.notExists(used), file + " needs " + used);
      }
    }
  }
}
