package dev.garrison.core.marks;

/** A rule or pre-aggregator whose arguments, not its class, decide whether it has a state. */
public interface OptionalMemory {
  /** This plugin, or one of the same kind that is also {@code Stateful} and takes its place. */
  Object withMemoryIfNeeded();
}
