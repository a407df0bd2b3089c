package dev.garrison.experiments.traits;

/** A model with the layers of another. */
public interface WrappedModel {
  /** The class that defines them. */
  Class<?> origin();
}
