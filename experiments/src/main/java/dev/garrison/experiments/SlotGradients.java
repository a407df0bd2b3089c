package dev.garrison.experiments;

import java.util.List;

/** The results of one run of a {@link SlotGraph}, which it clips as doubles. One thread. */
final class SlotGradients {
  private final int slots;
  private final List<Boolean> outer;
  private final float[][] results;
  private double[] scaled = {};

  SlotGradients(SlotGraph graph) {
    slots = graph.slots();
    outer = graph.outer();
    results = new float[graph.fetches().size()][];
  }

  void read(SessionCall call) {
    for (int k = 0; k < results.length; k++) {
      if (results[k] == null) {
        results[k] = new float[call.length(k)];
        scaled = new double[Math.max(scaled.length, results[k].length / slots)];
      }
      call.read(k, results[k], 0);
    }
  }

  /** A slot's loss, or 0 if that is not finite. */
  float loss(int slot) {
    return Float.isFinite(results[0][slot]) ? results[0][slot] : 0;
  }

  /** Adds a slot's clipped gradient, times a weight. One that is not finite counts as zero. */
  void add(int slot, double clip, double weight, double[] sum) {
    double squares = 0;
    int factor = 1;
    for (boolean two : outer) {
      // The norm of an outer product is the product of the norms, in which nothing cancels
      double left = two ? squares(results[factor++], slot) : 1;
      squares += left * squares(results[factor++], slot);
    }
    if (!Double.isFinite(squares)) {
      return;
    }
    double scale = weight * clip / Math.max(clip, Math.sqrt(squares));
    int at = 0;
    factor = 1;
    for (boolean two : outer) {
      float[] left = two ? results[factor++] : null;
      float[] right = results[factor++];
      int rows = two ? left.length / slots : 1;
      int columns = right.length / slots;
      for (int k = 0; k < columns; k++) {
        scaled[k] = scale * right[slot * columns + k];
      }
      for (int row = 0; row < rows; row++, at += columns) {
        addScaled(two ? left[slot * rows + row] : 1, columns, sum, at);
      }
    }
  }

  private void addScaled(double factor, int columns, double[] sum, int at) {
    for (int k = 0; k < columns; k++) {
      sum[at + k] += factor * scaled[k];
    }
  }

  private double squares(float[] rows, int slot) {
    int width = rows.length / slots;
    double squares = 0;
    for (int k = slot * width; k < (slot + 1) * width; k++) {
      squares += (double) rows[k] * rows[k];
    }
    return squares;
  }
}
