package lab;

import dev.garrison.core.*;
import java.util.*;

/** Plugins that remember a row and their output, with or without cloning them. */
public abstract class Keepers implements Stateful {
  private final boolean clones;
  private Map<String, float[]> kept = Map.of();

  Keepers(boolean clones) {
    this.clones = clones;
  }

  void smooth(float[] row, float[] out) {
    float[] lastRow = kept.getOrDefault("row", row);
    float[] lastOut = kept.getOrDefault("out", row);
    for (int j = 0; j < out.length; j++) {
      out[j] = (row[j] + lastRow[j] + lastOut[j]) / 3;
    }
    kept = Map.of("row", clones ? row.clone() : row, "out", clones ? out.clone() : out);
  }

  @Override
  public Map<String, float[]> state() {
    return kept;
  }

  @Override
  public void restore(Map<String, float[]> state) {
    kept = state;
  }
}
