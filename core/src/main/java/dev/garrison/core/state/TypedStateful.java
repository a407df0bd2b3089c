package dev.garrison.core.state;

import dev.garrison.core.Stateful;
import java.util.Map;

/**
 * A part that keeps typed values beside its vectors. Its {@link #state} has them too, so a plugin
 * that wraps it and forwards only the methods of {@link Stateful} loses nothing.
 */
public interface TypedStateful extends Stateful {
  /** Returns a new state, on the terms of {@link #state}. */
  State save();

  /** Goes back to a saved state, on the terms of {@link #restore}. */
  void load(State state);

  @Override
  default Map<String, float[]> state() {
    return save().toArrays();
  }

  @Override
  default void restore(Map<String, float[]> state) {
    load(State.fromArrays(state));
  }
}
