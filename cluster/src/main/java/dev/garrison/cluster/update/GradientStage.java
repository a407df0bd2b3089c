package dev.garrison.cluster.update;

import java.util.function.Supplier;

/** The second stage, which computes a gradient from a sample. Local steps repeat the first two. */
non-sealed interface GradientStage extends Stage {
  /** The stage at work for one worker. */
  interface Computation {
    /** Writes the gradient to the request's row, and returns the loss. */
    float compute(GradientRequest request, Samples samples, RandomSource random);
  }

  /**
   * Opens the stage for a worker, whose classes are counted only if the stage asks for their
   * shares.
   */
  Computation open(Supplier<float[]> logShares);
}
