package dev.garrison.cluster;

import dev.garrison.cluster.codec.Payload;

/**
 * One worker's answer at one step.
 *
 * @param worker its id
 * @param proposal as it is after the codec, from the pool's {@link RowBuffers}
 * @param loss mean loss on its batch
 * @param averages the batch's part in the model's running averages; of length 0 if the model has
 *     none, or the row is forged
 */
@SuppressWarnings("ArrayRecordComponent")
public record WorkerResult(int worker, Payload proposal, float loss, float[] averages) {
  /** The proposal as floats, length d; a new array unless the proposal consists of floats. */
  public float[] row() {
    return proposal.toFloats();
  }
}
