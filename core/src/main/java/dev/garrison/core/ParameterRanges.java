package dev.garrison.core;

import java.util.List;
import java.util.function.IntFunction;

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

  /**
   * One weight with its name and shape.
   *
   * @param name like {@code dense1/kernel}, or as in a PyTorch model's {@code state_dict}
   * @param shape its dimensions; the values are in row-major order
   * @param from its first coordinate
   * @param to the coordinate after its last one
   */
  record Tensor(String name, List<Integer> shape, int from, int to) {
    /** Copies the shape. */
    public Tensor {
      shape = List.copyOf(shape);
    }
  }

  /** The weights of a vector of length d, in order and without gaps. */
  List<Span> of(int dimension);

  /**
   * Returns the same weights as {@link #of}, with their names and shapes.
   *
   * @throws UserException where only the spans are known, as in a replay
   */
  default List<Tensor> layout(int dimension) {
    throw new UserException(
            "ParameterRanges.layout: the layers' names and shapes are not known here")
        .withRemedy("call of(d) for their spans, or train with this plugin");
  }

  /** Returns ranges that get the tensors of a vector from its length. */
  static ParameterRanges ofLayout(IntFunction<List<Tensor>> tensors) {
    return new ParameterRanges() {
      @Override
      public List<Span> of(int dimension) {
        return layout(dimension).stream()
            .map(tensor -> new Span(tensor.from(), tensor.to(), tensor.shape().size() > 1))
            .toList();
      }

      @Override
      public List<Tensor> layout(int dimension) {
        return tensors.apply(dimension);
      }
    };
  }

  /** For rows without a model: all coordinates are one matrix, named {@code all}. */
  static ParameterRanges whole() {
    return ofLayout(dimension -> List.of(new Tensor("all", List.of(1, dimension), 0, dimension)));
  }
}
