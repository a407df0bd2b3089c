package dev.garrison.core;

import java.util.List;

/**
 * Where each of a model's weights lies in the vector of all parameters. Not to be called from a
 * plugin's constructor.
 */
@FunctionalInterface
public interface ParameterRanges {
  /**
   * One weight.
   *
   * @param from its first coordinate
   * @param to behind its last one
   * @param matrix whether it is a matrix or a kernel, unlike a bias
   */
  record Span(int from, int to, boolean matrix) {}

  /** The weights of a vector of length d, in order and without gaps. */
  List<Span> of(int dimension);

  /** For rows without a model: all coordinates are one matrix. */
  static ParameterRanges whole() {
    return dimension -> List.of(new Span(0, dimension, true));
  }
}
