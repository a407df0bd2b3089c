package dev.garrison.cluster.update;

import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;

/** A transform that also works on a device's rows, for all workers of a step at once. */
interface RowTransform extends Transform {
  /**
   * Changes updates in place. It asks the space for numbers once at most, since that waits for the
   * device.
   *
   * @param memories each worker's, as in {@link Transform#apply}; empty unless its state is in the
   *     checkpoints
   */
  void apply(RowSpace space, Row[] updates, Row[] memories);
}
