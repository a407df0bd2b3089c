package dev.garrison.data.sources;

import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Invents tables with the columns source, a, b and y, in which some sources have a fault. */
public final class SourceTables {
  private SourceTables() {}

  /**
   * Returns one source's lines, which depend on no other source. Takes 0 classes for a regression.
   */
  public static List<String> rows(String name, int count, int classes, String fault) {
    Random random = new Random(SourcePacking.hash(name));
    List<String> lines = new ArrayList<>();
    for (int row = 0; row < count; row++) {
      double a = random.nextGaussian() + (fault.equals("shifted") ? 2 : 0);
      double b = random.nextGaussian();
      double noise = random.nextGaussian();
      double value =
          switch (fault) {
            case "random" -> noise;
            case "swapped" -> b / 2 - a;
            case "constant" -> -0.1;
            case "harder" -> a - b / 2 + 1.2 * noise;
            case "stricter" -> a - b / 2 + 0.2 * noise - 1.2;
            case "product" -> a * b;
            default -> a - b / 2 + 0.2 * noise;
          };
      double y =
          classes == 0
              ? 100 + 10 * value
              : Doubles.constrainToRange(Math.floor(value + classes / 2.0), 0, classes - 1);
      double label =
          switch (fault) {
            case "cents" -> 100 * y;
            case "pair" -> y == 1 || y == 2 ? 3 - y : y;
            case "fractions" -> value + 9;
            case "recoded" -> y + 10;
            default -> y;
          };
      lines.add(
          String.format(
              Locale.ROOT,
              "\"%s\",%.3f,%.3f,%.3f",
              name.replace("\"", "\"\""),
              (50 + 10 * a) * (fault.equals("unit") ? 18 : 1),
              50 + 10 * b,
              label));
    }
    return lines;
  }

  /** Writes honest sources of 150 rows, named s0 and so on, after the given lines. */
  public static Path write(Path file, int honest, int classes, List<String> others)
      throws IOException {
    List<String> lines = new ArrayList<>(List.of("source,a,b,y"));
    lines.addAll(others);
    for (int k = 0; k < honest; k++) {
      lines.addAll(rows("s" + k, 150, classes, "none"));
    }
    return Files.write(file, lines);
  }
}
