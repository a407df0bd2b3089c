package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;

/**
 * Arrays that reach the model as they are.
 *
 * @param shape of one example
 */
public record ArrayInputs(ImmutableList<Integer> shape) implements Inputs {
  /** Checks the dimensions. */
  public ArrayInputs {
    Checks.shape(shape);
  }
}
