package dev.garrison.experiments.internal;

/** A model with the layers of another. */
public interface WrappedModel {
  /** The class that defines them. */
  Class<?> origin();
}
