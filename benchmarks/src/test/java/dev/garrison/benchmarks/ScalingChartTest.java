package dev.garrison.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.NeedsFonts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsFonts
class ScalingChartTest {
  @TempDir private Path folder;

  private static Timing timing(String name, int n, int d, double median) {
    return new Timing(name, n, n / 5, d, median, median, median, 0);
  }

  @Test
  @Tag("gate")
  void writesTheNamedFileWithAPanelPerSize() throws Exception {
    List<Timing> timings =
        List.of(
            timing("krum", 10, 1000, 0.5),
            timing("krum", 50, 1000, 12),
            timing("median", 10, 1000, 1),
            timing("median", 10, 100_000, 60));

    ScalingChart.write(timings, folder.resolve("a.svg"));
    ScalingChart.write(timings, folder.resolve("b"));

    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(
          List.of("a.svg", "b.png", "b.svg"),
          files.map(file -> file.getFileName().toString()).sorted().toList());
    }
    String svg = Files.readString(folder.resolve("a.svg"));
    for (String text : List.of("d = 1,000", "d = 100,000", "krum", "median", "20", "50", "0.5")) {
      assertTrue(svg.contains(">" + text + "<"), text);
    }
  }
}
