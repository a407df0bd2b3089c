package dev.garrison.core;

import java.util.Map;

/** A part of a run that remembers something from one step to the next, so a checkpoint keeps it. */
public interface Stateful {
  /**
   * Everything {@link #restore} needs, by name. The arrays are handed over, not copied: the owner
   * never writes to them again (it goes on in fresh ones). Called between steps.
   */
  Map<String, float[]> state();

  /**
   * Goes back to a state taken earlier from an object built with the same arguments. Called before
   * the first step. The arrays are handed over.
   *
   * @throws IllegalArgumentException if a name is missing or an array has the wrong length
   */
  void restore(Map<String, float[]> state);

  /**
   * Drops what it remembers of one worker, whose id now belongs to somebody else. Called between
   * steps. Parts that keep state by worker override it.
   */
  default void forget(int worker) {}

  /**
   * How many vectors of the model's length it keeps at most, once it has heard this many workers; a
   * local attack hears one. The server counts them when it checks its memory before training, and
   * takes no more than these and 65,536 further values from an attack on a node.
   */
  default long keptVectors(int workers) {
    return 1;
  }
}
