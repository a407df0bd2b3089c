package dev.garrison.cluster.update;

import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A stage that changes the update, after any local steps and before the codec. */
public non-sealed interface Transform extends Stage {
  /** Where a transform's state lives between steps. */
  enum State {
    /** It has none. */
    NONE,
    /**
     * In the worker, with a copy in the server's checkpoints. So the server can read and replace
     * it.
     */
    CHECKPOINT
  }

  /** Where its state lives. */
  State state();

  /**
   * Changes an update in place.
   *
   * @param memory d values that the worker keeps for this stage, zeros at first; empty unless its
   *     state is in the checkpoints
   * @param random gives this step's generator, if the stage declares any randomness
   */
  void apply(float[] update, float[] memory, Supplier<RandomGenerator> random);
}
