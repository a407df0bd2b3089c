package dev.garrison.cluster.codec;

import dev.garrison.aggregators.algorithms.ColumnSample;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;

/**
 * Sends k random coordinates, the same for all workers of a step: 4k bytes. Times d/k, they
 * estimate the vector without bias.
 */
@Plugin(
    name = "rand-k",
    summary = "a random share of the coordinates, the same for all workers of a step",
    paper = "Gupta et al. 2026, RoSDHB, AISTATS")
public final class RandK extends SparseCodec {
  /** At least one coordinate is sent. */
  public RandK(
      @Arg(
              name = "ratio",
              value = "0.1",
              min = 0,
              max = 1,
              help = "share of the coordinates that are sent")
          double ratio) {
    super(ratio);
  }

  @Override
  public int length(int dimension) {
    return count(dimension);
  }

  @Override
  public float scale(int dimension) {
    return (float) dimension / count(dimension);
  }

  @Override
  public boolean sharesMask() {
    return true;
  }

  @Override
  public void select(Seed step, float[] importance, float[] vector, float[] sent) {
    int[] mask = new ColumnSample().draw(step.random(), vector.length, sent.length);
    for (int k = 0; k < mask.length; k++) {
      sent[k] = vector[mask[k]];
    }
  }

  @Override
  public void overlay(Seed step, float[] sent, float[] vector) {
    int[] mask = new ColumnSample().draw(step.random(), vector.length, sent.length);
    for (int k = 0; k < mask.length; k++) {
      vector[mask[k]] = sent[k];
    }
  }
}
