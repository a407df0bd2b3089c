package dev.garrison.experiments.traits;

/** A model with the layers of another. */
public interface WrappedModel {
  /** The class that defines them. */
  Class<?> origin();

  /** Returns the class that defines the layers of any model. */
  static Class<?> originOf(Object model) {
    return model instanceof WrappedModel wrapped ? wrapped.origin() : model.getClass();
  }
}
