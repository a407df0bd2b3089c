package dev.garrison.cluster;

import dev.garrison.experiments.Parameters;

/**
 * A worker's model during one round of local steps. Its row takes each gradient. Not thread-safe.
 */
interface Descent {
  /** Computes a batch's gradient into the round's row. */
  interface Gradient {
    /**
     * Returns the batch's loss.
     *
     * @param number of the batch, from 0
     * @param averages receives the batch's statistics
     */
    float compute(long number, Parameters parameters, float[] averages);
  }

  /** Returns the current parameters, which the caller closes. */
  Parameters now();

  /** Makes a step along the gradient in the row, with the round's momentum. */
  void follow();

  /** Leaves the round's first parameters less the current ones in the row. */
  void finish();

  /**
   * Makes the local steps of a round, and returns the mean of their losses.
   *
   * @param stateDecay of the model's running averages, per batch
   * @param averages receives the batches' statistics, weighted as a running average weights them
   */
  default float run(
      long step,
      int steps,
      Parameters start,
      Gradient gradient,
      double stateDecay,
      float[] averages) {
    double weight = 0;
    double losses = 0;
    float[] ofBatch = new float[averages.length];
    for (int k = 0; k < steps; k++) {
      try (Parameters now = k == 0 ? start.retain() : now().inRoundFrom(start)) {
        losses += gradient.compute(step * steps + k, now, ofBatch);
      }
      weight = stateDecay * weight + 1;
      for (int i = 0; i < averages.length; i++) {
        averages[i] += (float) ((ofBatch[i] - (double) averages[i]) / weight);
      }
      follow();
    }
    finish();
    return (float) (losses / steps);
  }
}
