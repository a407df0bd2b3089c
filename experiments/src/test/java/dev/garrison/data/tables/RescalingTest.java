package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RescalingTest {
  @TempDir private Path folder;

  /** Reads a table whose input and label both have these values. */
  private Experiment read(IntToDoubleFunction values) throws IOException {
    StringBuilder text = new StringBuilder("x,z,y\n");
    for (int k = 0; k < 200; k++) {
      text.append("%1$s,%2$s,%1$s\n".formatted(values.applyAsDouble(k), k % 7));
    }
    Path file = Files.writeString(folder.resolve("table.csv"), text);
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Experiment.KIND, Model.KIND, Partition.KIND), List.of())) {
      return Experiment.create(
          registry,
          PluginSpec.parse("csv,label:y,number:x+y,split:random,file:" + file),
          new Seed(0));
    }
  }

  private void assertRescaled(boolean expected, IntToDoubleFunction before, IntToDoubleFunction now)
      throws IOException {
    Experiment model = read(before);
    Experiment own = read(now);
    Rescaling result =
        Rescaling.of(
            model.schema(),
            model.annotations(),
            own.train(),
            own.schema(),
            own.annotations().units());
    assertEquals(expected ? List.of("x", "y") : List.of(), result.columns());
    assertEquals((expected ? own : model).schema(), result.schema());
  }

  @ParameterizedTest
  @CsvSource({
    "50, 160, 0, true",
    "50, 0.1, 0, true",
    "0, 0.01, 0, true",
    "50, 2.2, 0, true",
    "20, 1, 273, true",
    "50, 1.2, 0, false",
    "50, 1, 60, false",
    "50, 0.05, 60, false"
  })
  void anotherUnitIsRescaledButNoShiftOrSelection(
      double mean, double factor, double offset, boolean expected) throws IOException {
    assertRescaled(expected, k -> mean + k % 41 - 20, k -> factor * (mean + k % 41 - 20) + offset);
  }

  @Test
  void outliersAndAFlagThatHasBecomeCommonKeepTheScale() throws IOException {
    assertRescaled(false, k -> k % 41, k -> k % 50 == 0 ? 99_999 : k % 41);
    assertRescaled(false, k -> k % 50 == 0 ? 1 : 0, k -> k % 4 == 0 ? 0 : 1);
  }
}
