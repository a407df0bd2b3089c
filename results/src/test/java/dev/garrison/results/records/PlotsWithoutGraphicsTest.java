package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class PlotsWithoutGraphicsTest {
  @TempDir private Path folder;

  @Test
  void saysInOneLineThatThisJavaCannotDraw() throws Exception {
    Outcome outcome =
        Outcome.of(
            OwnJvm.with(
                List.of("--limit-modules=java.base"),
                PlotsWithoutGraphics.class,
                folder.toString()));
    String output = outcome.out() + outcome.err();
    assertEquals(0, outcome.status(), output);
    assertEquals(1, output.lines().count(), output);
    assertTrue(
        output.startsWith(
            folder.resolve("loss.png")
                + ": this Java cannot draw; it may lack fonts or its desktop part: "),
        output);
  }
}
