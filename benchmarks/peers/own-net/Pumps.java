package org.example;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.bundled.DatasetExperiment;
import dev.garrison.experiments.bundled.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Windows of 12 readings of 3 sensors. The first cell of a line is the pump's state. */
@Plugin(name = "pumps", summary = "the state of a pump from a window of readings")
public final class Pumps extends DatasetExperiment {
  public Pumps(
      @ArgGroup Options options,
      PluginRegistry registry,
      @Arg(name = "file", help = "the windows") Path file)
      throws IOException {
    super(options, registry, read(file), new GatedNet());
  }

  private static Dataset read(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    float[][] readings = new float[lines.size()][GatedNet.READINGS * GatedNet.SENSORS];
    String[] states = new String[readings.length];
    for (int i = 0; i < readings.length; i++) {
      String[] cells = lines.get(i).split(",");
      states[i] = cells[0];
      for (int j = 0; j < readings[i].length; j++) {
        readings[i][j] = Float.parseFloat(cells[j + 1]);
      }
    }
    return Dataset.of(readings, states);
  }
}
