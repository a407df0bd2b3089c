package dev.garrison.core.state;

/** A part whose whole state is that of one of its own parts. */
public interface ForwardingStateful extends TypedStateful {
  /** Returns that part, which need not be stateful. */
  Object memory();

  @Override
  default State save() {
    return State.of(memory());
  }

  @Override
  default void load(State state) {
    state.loadInto(memory());
  }
}
