package dev.garrison.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleLogTest {
  /** Rules for Python have no Log4j, and Spark's programs use Spark's configuration. */
  @ParameterizedTest
  @ValueSource(strings = {"runner", "compare", "tools", "deploy", "cloud", "benchmarks"})
  void programsSelectTheLogFirstAndNoJarImposesIt(String module) throws IOException {
    Pattern first = Pattern.compile("class \\w+ extends ConsoleProgram");
    try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main"))) {
      for (Path file : files.toList()) {
        assertFalse(file.getFileName().toString().startsWith("log4j2"), file.toString());
        String source = file.toString().endsWith(".java") ? Files.readString(file) : "";
        assertEquals(
            source.contains("static void main("), first.matcher(source).find(), file.toString());
      }
    }
  }
}
