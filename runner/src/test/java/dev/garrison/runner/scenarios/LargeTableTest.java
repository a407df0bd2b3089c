package dev.garrison.runner.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.Main;
import dev.garrison.testing.OwnJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Long, since it takes a JVM with a heap of its own and a table that would overflow it. */
@Tag("process")
@Tag("long")
class LargeTableTest {
  /** One-hot, these rows would take 720 MB. */
  @Test
  void manyCategoriesTrainInASmallHeap(@TempDir Path folder)
      throws IOException, InterruptedException {
    Path file =
        Files.writeString(
            folder.resolve("t.csv"),
            IntStream.range(0, 200_000)
                .mapToObj(k -> "w" + k % 900 + "," + k % 2)
                .collect(Collectors.joining("\n", "word,odd\n", "\n")));
    Process run =
        OwnJvm.with(
                List.of(OwnJvm.VECTORS, "-Xmx512m"),
                Main.class,
                "--experiment",
                "csv,label:odd,category:word,file:" + file,
                "--aggregator",
                "average",
                "--nb-workers",
                "4",
                "--learning-rate",
                "10",
                "--checkpoint-dir",
                folder.resolve("run").toString(),
                "--max-step",
                "200")
            .redirectErrorStream(true)
            .start();
    String printed = new String(run.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, run.waitFor(), printed);
    assertTrue(printed.contains("159798 training and 40202 test rows; 900 inputs"), printed);
    assertFalse(printed.contains("like the key"), printed);
    // At this rate the bias swings from step to step, which leaves the order of the rows right
    assertTrue(printed.contains("auc=1.0000"), printed);
    assertFalse(printed.contains("overfits"), printed);
  }
}
